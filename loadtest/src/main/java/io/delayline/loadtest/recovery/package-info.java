/** The benchmarks of {@code delayline recover}. */
@NullMarked
package io.delayline.loadtest.recovery;

import org.jspecify.annotations.NullMarked;
