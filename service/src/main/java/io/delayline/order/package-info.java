/**
 * Answers which of two records was written later, for the relay and the commands. Timestamps can
 * come from producers with wrong clocks, so only this package compares two positions by them.
 */
@NullMarked
package io.delayline.order;

import org.jspecify.annotations.NullMarked;
