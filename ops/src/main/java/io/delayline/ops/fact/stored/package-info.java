/** The messages that the table and the S3 tier hold. */
@NullMarked
package io.delayline.ops.fact.stored;

import org.jspecify.annotations.NullMarked;
