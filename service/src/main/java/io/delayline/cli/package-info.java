/**
 * What the relay's jar shares with the tools: its input, its version, its advice, and a client of
 * its routes.
 */
@NullMarked
package io.delayline.cli;

import org.jspecify.annotations.NullMarked;
