package io.delayline.ops.query.watch;

import io.delayline.compat.JsonFields;
import io.delayline.compat.Released;
import io.delayline.model.Header;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ReleasedWatchJsonTest {
  @Test
  void keepsJsonFields() {
    WatchedRecord delivered = WatchedRecordFixtures.delivered(Instant.EPOCH, 12, 0);
    delivered = WatchedRecordFixtures.with(delivered, new Header("binary", new byte[] {-1}));
    WatchedRecord rejected =
        WatchedRecordFixtures.on(
            "delay.dlt",
            Instant.EPOCH,
            "delayed-error",
            "BAD_TIME",
            "delayed-error-detail",
            "Why.");

    Released.assertStillOffered(
        "interface/json-watch.txt",
        Stream.of(delivered, rejected)
            .flatMap(record -> JsonFields.of("watch", WatchJsonFormatter.format(record)).stream())
            .toList());
  }
}
