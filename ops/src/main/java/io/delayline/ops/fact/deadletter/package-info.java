/** Reads dead letters, and whether they were resent or dismissed. */
@NullMarked
package io.delayline.ops.fact.deadletter;

import org.jspecify.annotations.NullMarked;
