/** What every step of a recovery works with. */
@NullMarked
package io.delayline.ops.recovery.context;

import org.jspecify.annotations.NullMarked;
