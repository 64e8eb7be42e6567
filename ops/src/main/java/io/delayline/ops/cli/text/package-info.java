/** Renders query results as lines of text. The caller escapes each line for its medium. */
@NullMarked
package io.delayline.ops.cli.text;

import org.jspecify.annotations.NullMarked;
