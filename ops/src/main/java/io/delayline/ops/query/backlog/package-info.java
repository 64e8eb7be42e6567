/** Queries the backlog counts and the consumer lag. */
@NullMarked
package io.delayline.ops.query.backlog;

import org.jspecify.annotations.NullMarked;
