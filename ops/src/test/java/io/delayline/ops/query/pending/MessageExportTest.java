package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.SampleMessages;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Recurrence;
import io.delayline.model.RetryAttempt;
import io.delayline.ops.action.send.SentLines;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.order.RecordPosition;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.payload.PayloadChunker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Decodes each exported line as a new installation does after {@code send --jsonl}. */
class MessageExportTest {

  private static final Instant IMPORTED = NOON.plusSeconds(5);

  private final PendingFixture site = new PendingFixture();
  private final List<String> lines = new ArrayList<>();

  private List<DecodedRecord> exportAndImport(@Nullable String key) {
    lines.clear();
    assertThat(PendingWiring.export(site.ports(), lines::add).run(null, key, _ -> {}).notes())
        .isEmpty();
    return lines.stream()
        .map(line -> site.decode(SentLines.asRead(line, new RecordOrigin("delay", 3, 7), IMPORTED)))
        .toList();
  }

  private static DelayedMessage messageOf(DecodedRecord decoded) {
    assertThat(decoded.messageToDeliver()).as(decoded.toString()).isPresent();
    return decoded.messageToDeliver().orElseThrow();
  }

  @Test
  void keepsTheBytesTheIdAndTheTimeOfEveryKindOfMessage() {
    List<Header> own =
        List.of(
            Header.of("a", "M\u00fcller \"\n"),
            new Header("a", SampleMessages.everyByte()),
            new Header("b", null),
            Header.of("", ""),
            Header.of("delay-expires-after", "1h"));
    List<Header> headers = new ArrayList<>(own);
    headers.addAll(
        List.of(
            Header.of("Delay-Topic", "orders"),
            Header.of("delay_for", "3d"),
            Header.of("delay-partition", "2"),
            Header.of("delay-spread", "1h")));
    List<byte[]> contents =
        Arrays.asList(
            null, new byte[0], SampleMessages.everyByte(), "{\"n\": 1.0}".getBytes(UTF_8));
    Map<MessageId, DelayedMessage> sent = new HashMap<>();
    for (byte[] key : contents) {
      for (byte[] value : contents) {
        DelayedMessage message = site.send(NOON, key, value, headers);
        site.park(0, message.id().delayId(), List.of(message));
        sent.put(message.id(), message);
      }
    }

    for (DecodedRecord decoded : exportAndImport(null)) {
      DelayedMessage copy = messageOf(decoded);
      DelayedMessage original = Objects.requireNonNull(sent.remove(copy.id()));
      assertThat(copy.target()).isEqualTo(new DeliveryTarget("orders", 2));
      assertThat(copy.source().key()).isEqualTo(original.source().key());
      assertThat(copy.source().value()).isEqualTo(original.source().value());
      assertThat(copy.source().headers().subList(4, 9)).usingRecursiveComparison().isEqualTo(own);
    }
    assertThat(sent).isEmpty();
    assertThat(lines).anyMatch(line -> line.contains("\"value\":\"{\\\"n\\\": 1.0}\""));
  }

  @Test
  void aRetryKeepsItsAttemptAndAReplacementCancelsNothing() {
    DelayedMessage retry =
        site.send(
            NOON.minusSeconds(600),
            "delay-id=a",
            "delay-retry=slow",
            "delay-failure=down",
            "delayed-attempt=1");
    DelayedMessage replacement =
        site.send(NOON, "delay-id=b", "delay-replaces=any", "delay-level=3");
    site.park(0, "a", List.of(retry));

    List<DecodedRecord> imported = exportAndImport(null);
    assertThat(imported)
        .extracting(each -> messageOf(each).id())
        .containsExactly(retry.id(), replacement.id());
    assertThat(RetryAttempt.of(messageOf(imported.getFirst()).source().headers(), "orders"))
        .contains(new RetryAttempt("slow", 2, "down", List.of()));
    assertThat(lines.getLast()).doesNotContain("delay-");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delay-every=7h",
        "delay-every=7h;delay-for=2d;delay-spread=1h",
        "delay-cron=0 9 * *"
            + " *;delay-zone=Europe/Berlin;delay-spread=1d;delay-ends=2026-06-09T00:00:00Z",
        "delay-cron=0 9 * * *;delay-until=2026-07-01T00:00:00Z"
      })
  void aSeriesKeepsItsTimes(String schedule) {
    DelayedMessage first =
        site.define(NOON.minusSeconds(1_234), (schedule + ";delay-id=report").split(";"));

    Recurrence copy =
        SeriesHeaderParser.recurrenceOf(messageOf(exportAndImport(null).getFirst())).orElseThrow();
    assertThat(copy.allAfter(IMPORTED).limit(20))
        .isNotEmpty()
        .containsExactlyElementsOf(
            SeriesHeaderParser.recurrenceOf(first).orElseThrow().allAfter(NOON).limit(20).toList());
    assertThat(lines).hasSize(1);
  }

  @Test
  void aSeriesPrecedesItsSkipsAndItsOverdueOccurrence() {
    DelayedMessage first =
        site.define(NOON.minusSeconds(3_660), "delay-id=report", "delay-every=1h");
    DelayedMessage skipped =
        new Occurrence(first).successor(first.due().plus(Duration.ofHours(30)), "1");
    site.table.editor().cancel(skipped);
    site.table
        .idIndex()
        .put(
            IndexEntry.skip(CancelKey.of(skipped), RecordPosition.of(first.source())),
            SeriesState.OPEN);

    assertThat(exportAndImport(null))
        .satisfiesExactly(
            definition ->
                assertThat(messageOf(definition).due()).isEqualTo(first.due().plusSeconds(3_600)),
            skip ->
                assertThat(((CancelRecord) skip).cancel().subject())
                    .isEqualTo(CancelKey.of(skipped)),
            overdue -> assertThat(messageOf(overdue).id()).isEqualTo(first.id()));
    assertThat(exportAndImport("another key")).isEmpty();

    site.table.setPurges(
        List.of(new PurgeRule("p", "orders", Instant.EPOCH, NOON, NOON, NOON.plusSeconds(86_400))));
    assertThat(exportAndImport(null)).isEmpty();
  }

  @Test
  void keepsASkipThatHasNoIndexEntry() {
    DelayedMessage first = site.define(NOON, "delay-id=report", "delay-every=1h");
    DelayedMessage skipped =
        new Occurrence(first).successor(first.due().plus(Duration.ofHours(30)), "1");
    site.table.editor().cancel(skipped);

    assertThat(exportAndImport(null))
        .hasSize(2)
        .last()
        .extracting(skip -> ((CancelRecord) skip).cancel().subject())
        .isEqualTo(CancelKey.of(skipped));
  }

  @Test
  void loadsALargeMessageOrSaysThatItIsLost() {
    DelayedMessage large = site.send(NOON, "delay-for=3d");
    var chunked =
        new PayloadChunker(new BundleCodec(), 40, site.tier.locator.rows().bundles())
            .split(large, SampleMessages.bundle(large), SeriesState.OPEN);
    site.park(0, "a", List.of(chunked.reference()));
    assertThat(PendingWiring.export(site.ports(), lines::add).run(null, null, _ -> {}).notes())
        .singleElement()
        .asString()
        .contains(large.source().origin() + " is missing");

    chunked.chunks().forEach(site.table.chunks()::put);
    assertThat(messageOf(exportAndImport("key-0").getFirst()).source().value()).containsExactly(1);
    assertThat(exportAndImport("key-1")).isEmpty();
  }
}
