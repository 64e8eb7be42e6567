package io.delayline.ops.source;

import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.DeferrableRecords;
import io.delayline.relay.intake.PartitionOffsets;
import java.time.Instant;
import java.util.Optional;

/**
 * What the replicas have committed for one partition.
 *
 * @param version1Offset below it, the records that only the later rule defers are settled too
 * @param regularSince the time since which they have handled no irregular record, if they say so
 */
public record GroupCommit(
    PartitionOffsets offsets, long version1Offset, Optional<Instant> regularSince) {

  public static GroupCommit at(long offset) {
    return new GroupCommit(PartitionOffsets.at(offset), 0, Optional.empty());
  }

  /** Whether the next replica skips this record. A replica may ignore the commit's metadata. */
  public boolean hasSettled(SourceRecord record) {
    long offset = record.origin().offset();
    return offset < offsets.next()
        || PartitionOffsets.wasReadAhead(record, offsets.readAhead())
        || (offset < version1Offset && !DeferrableRecords.isDeferrableInVersion1(record))
        || offsets.settled().contains(record);
  }
}
