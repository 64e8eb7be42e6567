/** Stores the requests, series and messages that a recovery has found missing. */
@NullMarked
package io.delayline.ops.recovery.restore;

import org.jspecify.annotations.NullMarked;
