/** Commands that change an installation, or send records to it. */
@NullMarked
package io.delayline.ops.action;

import org.jspecify.annotations.NullMarked;
