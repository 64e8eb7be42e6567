/**
 * Records what the services observe, mainly in {@link SimLedger}, and checks it against the {@link
 * Guarantees}.
 */
@NullMarked
package io.delayline.sim.harness.oracle;

import org.jspecify.annotations.NullMarked;
