/** Reads series from the id index, for the commands and the console. */
@NullMarked
package io.delayline.ops.fact.series;

import org.jspecify.annotations.NullMarked;
