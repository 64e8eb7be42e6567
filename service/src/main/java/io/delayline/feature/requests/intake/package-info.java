/**
 * Applies a record's request during intake, starting at {@link RequestStep}. {@link RequestTracker}
 * reports in a partition's commits which requests are applied.
 */
@NullMarked
package io.delayline.feature.requests.intake;

import org.jspecify.annotations.NullMarked;
