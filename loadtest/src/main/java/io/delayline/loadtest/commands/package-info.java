/** Measures what the commands read, in a small and in a large installation. */
@NullMarked
package io.delayline.loadtest.commands;

import org.jspecify.annotations.NullMarked;
