/** Reads and restores cancel markers in bulk. */
@NullMarked
package io.delayline.ops.recovery.restore;

import org.jspecify.annotations.NullMarked;
