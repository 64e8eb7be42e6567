/** Reads the sources of a recovery, and finds what the table or the queue lacks. */
@NullMarked
package io.delayline.ops.recovery.survey;

import org.jspecify.annotations.NullMarked;
