/** The settings that the replicas have, and have had. */
@NullMarked
package io.delayline.ops.fact.settings;

import org.jspecify.annotations.NullMarked;
