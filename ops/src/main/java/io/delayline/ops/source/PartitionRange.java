package io.delayline.ops.source;

import io.delayline.model.SourcePartition;

/**
 * The offsets that a partition holds.
 *
 * @param begin the log start offset
 * @param stableEnd the last stable offset, at which the oldest open transaction begins
 * @param end the high watermark
 */
public record PartitionRange(SourcePartition partition, long begin, long stableEnd, long end) {}
