/** Locates a single message and reads its lifecycle events. */
@NullMarked
package io.delayline.ops.query.find;

import org.jspecify.annotations.NullMarked;
