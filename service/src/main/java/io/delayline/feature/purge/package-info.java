/** Drops the messages that an operator has purged. */
@NullMarked
package io.delayline.feature.purge;

import org.jspecify.annotations.NullMarked;
