/**
 * Creates, validates and monitors the checkpoint of promotion. The frontier is the due second up to
 * which promoters may read. Each shard's cursor is the position up to which they have finished.
 */
@NullMarked
package io.delayline.relay.checkpoint;

import org.jspecify.annotations.NullMarked;
