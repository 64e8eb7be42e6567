/** Cancels and reschedules messages, and reports what happened to them. */
@NullMarked
package io.delayline.ops.action.change;

import org.jspecify.annotations.NullMarked;
