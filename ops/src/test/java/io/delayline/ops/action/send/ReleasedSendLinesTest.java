package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.compat.Released;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The input lines of {@code send --jsonl} keep their meaning. */
class ReleasedSendLinesTest {
  private static final OutgoingRecord DEFAULTS =
      new OutgoingRecord("orders", null, null, null, null, null, List.of());

  @Test
  void linesKeepTheirMeaning() {
    Released.assertStillOffered(
        "interface/send-lines.txt",
        Released.linesOfAllReleases("tables/send-lines.txt").stream()
            .map(line -> line + " => " + meaning(line))
            .toList());
  }

  private static String meaning(String line) {
    OutgoingRecord record = JsonLineParser.parse(line.getBytes(UTF_8), DEFAULTS, _ -> {});
    return "id %s, partition %s, key %s, value %s, headers %s"
        .formatted(
            record.id(),
            record.partition(),
            Arrays.toString(record.key()),
            Arrays.toString(record.value()),
            Stream.concat(Stream.ofNullable(record.due()), record.headers().stream())
                .map(header -> header.name() + "=" + header.text())
                .toList());
  }
}
