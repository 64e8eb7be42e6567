/** The ports through which commands reach an installation, and their adapters. */
@NullMarked
package io.delayline.ops.source;

import org.jspecify.annotations.NullMarked;
