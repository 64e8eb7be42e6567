/**
 * Closes due seconds to cancellation. {@link CancelWatermark} raises the stored watermarks, and
 * {@link WatermarkLimit} says how far it may.
 */
@NullMarked
package io.delayline.feature.requests.watermark;

import org.jspecify.annotations.NullMarked;
