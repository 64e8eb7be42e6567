/** Restores what a damaged table, queue or bucket has lost. {@link Recovery} is the entry point. */
@NullMarked
package io.delayline.ops.recovery;

import org.jspecify.annotations.NullMarked;
