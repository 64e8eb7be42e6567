/**
 * The stored model of cancellation: markers, the packs that hold many of them, their places in the
 * table, and their encodings. docs/maintainer/storage.md describes the items.
 */
@NullMarked
package io.delayline.feature.requests.marker;

import org.jspecify.annotations.NullMarked;
