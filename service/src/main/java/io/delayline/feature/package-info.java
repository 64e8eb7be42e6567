/**
 * What Delayline does besides relaying. Each feature implements interfaces of {@code
 * io.delayline.relay}, and {@code app.AllFeatures} lists them. docs/maintainer/features.md
 * describes their designs.
 */
@NullMarked
package io.delayline.feature;

import org.jspecify.annotations.NullMarked;
