/**
 * What the delay topics, the id index and the events hold for an id, and what has become of its
 * messages.
 */
@NullMarked
package io.delayline.ops.fact.id;

import org.jspecify.annotations.NullMarked;
