/** Lists dead letters and resends them transactionally. */
@NullMarked
package io.delayline.ops.action.resend;

import org.jspecify.annotations.NullMarked;
