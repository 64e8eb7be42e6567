/** The {@code loadtest/run} command and its options. */
@NullMarked
package io.delayline.loadtest.cli;

import org.jspecify.annotations.NullMarked;
