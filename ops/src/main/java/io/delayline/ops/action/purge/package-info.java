/** Previews, adds, lists and undoes purges. */
@NullMarked
package io.delayline.ops.action.purge;

import org.jspecify.annotations.NullMarked;
