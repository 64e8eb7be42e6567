/** Verifies the resources and permissions that a replica needs, for {@code delayline check}. */
@NullMarked
package io.delayline.ops.action.check;

import org.jspecify.annotations.NullMarked;
