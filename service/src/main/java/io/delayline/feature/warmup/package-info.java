/** The sample messages and the pace of the warm-up, which has a new replica's code compiled. */
@NullMarked
package io.delayline.feature.warmup;

import org.jspecify.annotations.NullMarked;
