/**
 * Applies requests during intake, starting at {@link RequestStep}, and tracks how far the consumer
 * group has applied them, starting at {@link IntakeProgressMonitor}.
 */
@NullMarked
package io.delayline.feature.requests.intake;

import org.jspecify.annotations.NullMarked;
