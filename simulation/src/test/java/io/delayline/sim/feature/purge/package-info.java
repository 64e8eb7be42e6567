/** Scenarios for purging records, and for undoing a purge. */
@NullMarked
package io.delayline.sim.feature.purge;

import org.jspecify.annotations.NullMarked;
