package io.delayline.ops.action.resend;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.compat.Released;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Every version must recognize every version's markers, or it would resend a dead letter again. */
class ReleasedResendMarkerTest {
  @Test
  void writesTheReleasedMarkerWithAHash() {
    var letter = OpsFixtures.deadLetter(new RecordOrigin("delay.eu-1.dlt", 2, 17));
    var marker = MarkerRecords.markerOf(OpsFixtures.metadata(letter));
    marker.headers().remove("delayed-resent-hash"); // Released versions ignore other headers.

    List<String> fields = new ArrayList<>();
    fields.add("partition " + marker.topic() + "-" + marker.partition());
    fields.add("key " + Arrays.toString(marker.key()));
    fields.add("value " + Arrays.toString(marker.value()));
    marker
        .headers()
        .forEach(h -> fields.add("header " + h.key() + "=" + new String(h.value(), UTF_8)));

    Released.assertIdentical("0.2.0/kafka/resend-marker.txt", fields);
  }

  @Test
  void hashesDeadLettersLikeTheReleasedVersion() {
    var letter = OpsFixtures.deadLetter(new RecordOrigin("delay.dlt", 2, 17));
    List<Header> headers = new ArrayList<>(letter.headers());
    headers.add(Header.of("delayed-created", "1780311600000"));
    var tombstone = new SourceRecord(letter.origin(), letter.timestamp(), null, null, headers);

    Released.assertIdentical(
        "0.3.0/kafka/resend-hashes.txt",
        Stream.of(letter, tombstone)
            .map(record -> MarkerRecords.markerOf(OpsFixtures.metadata(record)).headers())
            .map(marker -> new String(marker.lastHeader("delayed-resent-hash").value(), UTF_8))
            .toList());
  }

  /** Each line holds the headers of one marker. */
  @Test
  void writesTheReleasedDismissalAndItsUndo() {
    String fixture = "0.4.0/kafka/dismissal-markers.txt";
    var letter = OpsFixtures.metadata(OpsFixtures.deadLetter(new RecordOrigin("delay.dlt", 2, 17)));
    Released.assertIdentical(
        fixture,
        Stream.of(false, true)
            .map(undo ->
                Stream.of(MarkerRecords.dismissalOf(letter, undo).headers().toArray())
                    .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
                    .collect(Collectors.joining(" ")))
            .toList());
  }
}
