package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.List;

/** Gives other packages' tests the record that {@code send --jsonl} writes for a line. */
public final class SentLines {

  private SentLines() {}

  public static SourceRecord asRead(String line, RecordOrigin origin, Instant timestamp) {
    var defaults = new OutgoingRecord("", null, null, null, null, null, List.of());
    return JsonLineParser.parse(line.getBytes(UTF_8), defaults, _ -> {}).asRead(origin, timestamp);
  }
}
