/** Decodes SQS messages and table items with the relay's own codecs. */
@NullMarked
package io.delayline.ops.query.inspect;

import org.jspecify.annotations.NullMarked;
