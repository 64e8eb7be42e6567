/**
 * Reads cancel markers and gives the {@link CancelVerdict}, starting at {@link MarkerReaders} in a
 * replica and at {@link CancelStatusQuery} in a command.
 *
 * <p>A replica closes a due second before it reads that second's markers, so it misses none that is
 * in effect, and needs to read them only once. While the table is unavailable, messages wait.
 */
@NullMarked
package io.delayline.feature.requests.check;

import org.jspecify.annotations.NullMarked;
