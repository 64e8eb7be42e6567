/** Turns the findings of a recovery into the plan that the operator confirms. */
@NullMarked
package io.delayline.ops.recovery.plan;

import org.jspecify.annotations.NullMarked;
