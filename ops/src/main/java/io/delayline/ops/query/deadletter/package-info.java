/** Lists, counts and shows dead letters. */
@NullMarked
package io.delayline.ops.query.deadletter;

import org.jspecify.annotations.NullMarked;
