/**
 * Lists the pending messages for {@code export}, {@code pending} and the console. Start at {@link
 * io.delayline.ops.query.pending.PendingReader}.
 */
@NullMarked
package io.delayline.ops.query.pending;

import org.jspecify.annotations.NullMarked;
