package io.delayline.ops.fact.deadletter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.base.QueryJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResendMarkersTest {
  /** One partition of a dead-letter topic. */
  private final List<SourceRecord> topic = new ArrayList<>();

  private void append(long offset, String value, List<Header> headers) {
    topic.add(
        new SourceRecord(
            new RecordOrigin("delay.dlt", 0, offset),
            OpsFixtures.NOON,
            null,
            value.getBytes(UTF_8),
            headers));
  }

  private DeadLetterMetadata reject(long offset, String origin, String... more) {
    List<Header> headers =
        OpsFixtures.headers(
            "delay-topic", "orders", "delayed-error", "MISSING_TIME", "delayed-origin", origin);
    headers.addAll(OpsFixtures.headers(more));
    append(offset, "same", headers);
    return OpsFixtures.metadata(topic.getLast());
  }

  private static List<Header> marker(DeadLetterMetadata letter) {
    return new ArrayList<>(ResendMarkers.markerOf(letter));
  }

  private static List<Header> dismissal(DeadLetterMetadata letter) {
    return ResendMarkers.dismissalOf(letter, false);
  }

  private static List<Header> undo(DeadLetterMetadata letter) {
    return ResendMarkers.dismissalOf(letter, true);
  }

  /** Copies the topic under another name and without the gaps that transactions leave. */
  private void mirror() {
    for (int i = 0; i < topic.size(); i++) {
      SourceRecord record = topic.get(i);
      topic.set(
          i,
          new SourceRecord(
              new RecordOrigin("west.delay.dlt", 0, i),
              record.timestamp().plusSeconds(60),
              record.key(),
              record.value(),
              record.headers()));
    }
  }

  private List<String> originsToResend() {
    ResendMarkers markers = new ResendMarkers();
    List<DeadLetterMetadata> letters = new ArrayList<>();
    for (var record : topic) {
      Optional<DeadLetterMetadata> letter = DeadLetterMetadata.of(record);
      letter.ifPresent(letters::add);
      letter.ifPresentOrElse(markers::list, () -> markers.read(record));
    }
    letters.removeIf(markers::covers);
    letters.removeIf(markers::isDismissed);
    return ResendMarkers.withoutDuplicates(letters).stream()
        .map(DeadLetterMetadata::origin)
        .toList();
  }

  @Test
  void surviveAMirrorThatShiftsOffsets() {
    append(1, "", marker(reject(0, "delay-0-0")));
    DeadLetterMetadata second = reject(3, "delay-0-1", "delayed-created", "1780311600000");
    reject(4, "delay-0-2", "delayed-created", "1780311600000");
    append(5, "", marker(second));
    mirror();
    assertThat(originsToResend()).containsExactly("delay-0-2");
  }

  /** A crash or an offset reset makes a replica reject the same record again. */
  @Test
  void coverTheDuplicatesOfADeadLetter() {
    DeadLetterMetadata first = reject(0, "delay-0-0", "delayed-created", "1780311600000");
    reject(1, "delay-0-0", "delayed-created", "1780311600000");
    assertThat(originsToResend()).hasSize(1);
    append(2, "", marker(first));
    reject(4, "delay-0-0", "delayed-created", "1780311600000");
    assertThat(originsToResend()).isEmpty();
  }

  @Test
  void doNotCoverAnEqualRecordFromARecreatedDelayTopic() {
    append(1, "", marker(reject(0, "delay-0-0", "delayed-created", "1780311600000")));
    append(4, "", marker(reject(3, "delay-0-1")));
    reject(6, "delay-0-0", "delayed-created", "1780311700000");
    reject(7, "delay-0-1");
    assertThat(originsToResend()).containsExactly("delay-0-0", "delay-0-1");
  }

  @Test
  void theLastDismissalOrUndoCountsEvenInAMirror() {
    DeadLetterMetadata first = reject(10, "delay-0-0", "delayed-created", "1780311600000");
    DeadLetterMetadata second = reject(11, "delay-0-1");
    append(12, "", dismissal(first));
    append(13, "", dismissal(second));
    assertThat(originsToResend()).isEmpty();
    append(14, "", undo(first));
    append(15, "", undo(second));
    assertThat(originsToResend()).containsExactly("delay-0-0", "delay-0-1");
    append(16, "", dismissal(second));
    mirror();
    assertThat(originsToResend()).containsExactly("delay-0-0");
  }

  /** One operator resends while another dismisses and undoes. */
  @Test
  void anUndoDoesNotReopenAResentDeadLetter() {
    DeadLetterMetadata letter = reject(0, "delay-0-0", "delayed-created", "1780311600000");
    append(1, "", marker(letter));
    append(3, "", dismissal(letter));
    append(4, "", undo(letter));
    assertThat(originsToResend()).isEmpty();
  }

  @Test
  void aDismissalDoesNotHideALaterRejection() {
    append(1, "", dismissal(reject(0, "delay-0-0", "delayed-created", "1780311600000")));
    reject(2, "delay-0-0", "delayed-created", "1780311600000");
    assertThat(originsToResend()).containsExactly("delay-0-0");
  }

  /** Released versions ignore the last header, and so do not resend the dead letter. */
  @Test
  void aDismissalIsAResendMarkerWithOneMoreHeader() {
    DeadLetterMetadata letter = reject(0, "delay-0-0");
    List<Header> expected = marker(letter);
    expected.add(Header.of("delayed-dismissed", "true"));
    assertThat(dismissal(letter)).usingRecursiveComparison().isEqualTo(expected);
  }

  /** The fixture's hashes were computed from docs/maintainer/storage.md, without this code. */
  @Test
  void readEveryStoredForm() throws IOException {
    appendFixture("resend-markers-v1.jsonl");
    assertThat(originsToResend()).containsExactly("delay-0-3");
  }

  @Test
  void readStoredDismissals() throws IOException {
    appendFixture("dismissal-markers-v1.jsonl");
    assertThat(originsToResend()).containsExactly("delay-0-1");
  }

  private void appendFixture(String file) throws IOException {
    for (String line : Files.readAllLines(Path.of("src/test/resources", file))) {
      var record = QueryJson.MAPPER.readTree(line);
      List<Header> headers = new ArrayList<>();
      record
          .get("headers")
          .forEachEntry((name, text) -> headers.add(Header.of(name, text.asText())));
      append(record.get("offset").asLong(), record.path("value").asText(), headers);
    }
  }

  @Test
  void aDeadLetterWithAnEmptyCancelHeaderKeepsItsId() {
    assertThat(reject(0, "delay-0-1", "delay-id", "r-7", "delay-cancel", "").id()).isEqualTo("r-7");
  }

  @Test
  void obeyTheReleasedDismissalAndItsUndo() {
    String fixture = "0.4.0/kafka/dismissal-markers.txt";
    var letter = OpsFixtures.metadata(OpsFixtures.deadLetter(new RecordOrigin("delay.dlt", 2, 17)));
    var markers = new ResendMarkers();
    markers.list(letter);
    markers.read(releasedMarker(18, Released.lines(fixture).getFirst()));
    assertThat(markers.isDismissed(letter)).isTrue();
    markers.read(releasedMarker(19, Released.lines(fixture).getLast()));
    assertThat(markers.isDismissed(letter)).isFalse();
    assertThat(markers.covers(letter)).as("counts as resent").isFalse();
  }

  private static SourceRecord releasedMarker(long offset, String line) {
    List<Header> headers =
        Stream.of(line.split(" "))
            .map(header -> header.split("=", 2))
            .map(pair -> Header.of(pair[0], pair[1]))
            .toList();
    return new SourceRecord(
        new RecordOrigin("delay.dlt", 2, offset), Instant.EPOCH, null, null, headers);
  }
}
