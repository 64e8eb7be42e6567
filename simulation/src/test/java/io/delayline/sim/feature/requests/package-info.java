/** Scenarios for cancels and replacements, by due time and by id, and for recurring series. */
@NullMarked
package io.delayline.sim.feature.requests;

import org.jspecify.annotations.NullMarked;
