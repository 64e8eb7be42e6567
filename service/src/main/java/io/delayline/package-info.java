/** The entry point of the relay. See docs/maintainer/architecture.md for the path of a record. */
@NullMarked
package io.delayline;

import org.jspecify.annotations.NullMarked;
