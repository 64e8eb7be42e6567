/**
 * Parses the {@code delay-*} control headers into a message or a rejection. {@link MessageDecoder}
 * is the entry point; docs/developer/headers.md describes the contract.
 */
@NullMarked
package io.delayline.relay.headers;

import org.jspecify.annotations.NullMarked;
