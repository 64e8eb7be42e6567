/** Scenarios for parking records in S3. */
@NullMarked
package io.delayline.sim.feature.tier;

import org.jspecify.annotations.NullMarked;
