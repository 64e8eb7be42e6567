/** Reads, checks and produces the records of {@code delayline send}. */
@NullMarked
package io.delayline.ops.action.send;

import org.jspecify.annotations.NullMarked;
