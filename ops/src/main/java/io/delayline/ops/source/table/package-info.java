/** Scans and repairs a whole table, at the pace that its capacity and the network allow. */
@NullMarked
package io.delayline.ops.source.table;

import org.jspecify.annotations.NullMarked;
