/** Moves packed markers from the cancel log to their due seconds, starting at {@link CancelLog}. */
@NullMarked
package io.delayline.feature.requests.log;

import org.jspecify.annotations.NullMarked;
