/**
 * Tracks how far the consumer group has applied the requests, and holds messages back until then.
 * It starts at {@link IntakeProgressMonitor}.
 */
@NullMarked
package io.delayline.feature.requests.progress;

import org.jspecify.annotations.NullMarked;
