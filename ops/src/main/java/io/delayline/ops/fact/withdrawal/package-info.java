/** The cancels, replacements and purges that keep a message from arriving. */
@NullMarked
package io.delayline.ops.fact.withdrawal;

import org.jspecify.annotations.NullMarked;
