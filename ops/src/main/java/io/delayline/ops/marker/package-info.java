/** Reads and restores cancel markers in bulk. */
@NullMarked
package io.delayline.ops.marker;

import org.jspecify.annotations.NullMarked;
