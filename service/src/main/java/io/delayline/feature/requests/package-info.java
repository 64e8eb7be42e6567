/** Cancels, replacements and series. A <em>request</em> is a record that affects other messages. */
@NullMarked
package io.delayline.feature.requests;

import org.jspecify.annotations.NullMarked;
