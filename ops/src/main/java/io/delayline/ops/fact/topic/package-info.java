/** How far the replicas have read the topics, and what retention has left of them. */
@NullMarked
package io.delayline.ops.fact.topic;

import org.jspecify.annotations.NullMarked;
