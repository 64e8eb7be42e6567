/** Times, JSON and other parts that know nothing of an installation. */
@NullMarked
package io.delayline.ops.base;

import org.jspecify.annotations.NullMarked;
