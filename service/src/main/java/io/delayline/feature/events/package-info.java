/** Publishes lifecycle events. */
@NullMarked
package io.delayline.feature.events;

import org.jspecify.annotations.NullMarked;
