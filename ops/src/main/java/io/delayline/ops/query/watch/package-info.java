/** Follows target and dead-letter topics and formats their records. */
@NullMarked
package io.delayline.ops.query.watch;

import org.jspecify.annotations.NullMarked;
