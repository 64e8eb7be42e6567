/** Support for the command-line tools: picocli setup, exit codes and terminal-safe output. */
@NullMarked
package io.delayline.ops.base.terminal;

import org.jspecify.annotations.NullMarked;
