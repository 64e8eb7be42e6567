/** Counts the requests of a template's load, and compares them with the capacity model. */
@NullMarked
package io.delayline.loadtest.cost;

import org.jspecify.annotations.NullMarked;
