/** Asks the commands about an installation with hours of history, and checks their answers. */
@NullMarked
package io.delayline.sim.used;

import org.jspecify.annotations.NullMarked;
