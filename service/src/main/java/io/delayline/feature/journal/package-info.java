/**
 * Notes in the table what a recovery cannot learn from the delay topic and the rows. Delivery never
 * depends on the journal, and a crash loses the entries that are not yet written. Only the settings
 * are written at once, before a replica starts.
 */
@NullMarked
package io.delayline.feature.journal;

import org.jspecify.annotations.NullMarked;
