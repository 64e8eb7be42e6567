/** The live state of a whole installation, aggregated over its replicas and services. */
@NullMarked
package io.delayline.ops.query.overview;

import org.jspecify.annotations.NullMarked;
