/** Resends dead letters transactionally, and dismisses them. */
@NullMarked
package io.delayline.ops.action.resend;

import org.jspecify.annotations.NullMarked;
