/** Parses the headers of cancels, replacements and series. Start with {@link RequestDecoder}. */
@NullMarked
package io.delayline.feature.requests.headers;

import org.jspecify.annotations.NullMarked;
