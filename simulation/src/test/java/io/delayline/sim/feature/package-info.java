/**
 * Scenarios for turning features on and off. The subpackages have the scenarios of single features.
 */
@NullMarked
package io.delayline.sim.feature;

import org.jspecify.annotations.NullMarked;
