/**
 * Builds the queries and actions from an installation's ports. Only the commands and the console
 * use it.
 */
@NullMarked
package io.delayline.ops.wiring;

import org.jspecify.annotations.NullMarked;
