/** Tells what has arrived in the targets and the dead-letter topics. */
@NullMarked
package io.delayline.ops.fact.output;

import org.jspecify.annotations.NullMarked;
