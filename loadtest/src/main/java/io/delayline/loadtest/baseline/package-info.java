/** Reads a topic without Delayline, as a baseline for the commands. */
@NullMarked
package io.delayline.loadtest.baseline;

import org.jspecify.annotations.NullMarked;
