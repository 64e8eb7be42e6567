package io.delayline.feature.requests.series;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.RecordDecoder;
import io.delayline.relay.headers.RecordDecoderFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OccurrenceTest {
  private static final Instant WRITTEN = Instant.parse("2026-01-01T00:00:00Z");
  private static final RecordDecoder DECODER =
      RecordDecoderFixture.CANCELLING.withIdIndex(TopicPatterns.ALL);

  private static IndexedRecord decode(String... headers) {
    List<Header> all =
        Stream.concat(Stream.of("delay-topic=orders", "delay-id=report"), Stream.of(headers))
            .map(text -> text.split("=", 2))
            .map(parts -> Header.of(parts[0], parts[1]))
            .toList();
    var record =
        new SourceRecord(
            new RecordOrigin("delay", 7, 42),
            WRITTEN,
            "key".getBytes(UTF_8),
            "value".getBytes(UTF_8),
            all);
    return (IndexedRecord) DECODER.decode(record, WRITTEN);
  }

  private static Occurrence first(String... headers) {
    return new Occurrence(decode(headers).messageToDeliver().orElseThrow());
  }

  private static List<String> headersOf(DelayedMessage message) {
    return message.source().headers().stream()
        .map(header -> header.name() + "=" + header.text())
        .toList();
  }

  @Test
  void theIndexEntryGivesTheSameDueTimesAsTheRecord() {
    IndexedRecord definition =
        decode(
            "delay-cron=0 9 * * MON",
            "delay-zone=Europe/Berlin",
            "Delay_For=9d",
            "delay-spread=1h",
            "delay-ends=2026-06-01T00:00:00Z",
            "tenant=7");
    IndexEntry entry = definition.entry();

    assertThat(entry.schedule())
        .containsOnlyKeys("delay-cron", "delay-zone", "delay-for", "delay-spread", "delay-ends");
    assertThat(Occurrence.recurrenceOf(entry))
        .isPresent()
        .isEqualTo(SeriesHeaderParser.recurrenceOf(definition.messageToDeliver().orElseThrow()));
    assertThat(decode("delay-for=1h", "delay-replaces=any").entry().isSeries()).isFalse();
  }

  @Test
  void aSuccessorHasOneTokenAndTheSameDefinition() {
    Occurrence first = first("delay-every=1m");
    var third =
        new Occurrence(
            new Occurrence(first.successor(WRITTEN.plusSeconds(120), "a"))
                .successor(WRITTEN.plusSeconds(180), "b"));

    assertThat(headersOf(third.message()))
        .containsExactly(
            "delay-topic=orders", "delay-id=report", "delay-every=1m", "delay-token=b");
    assertThat(List.of(first.token(), third.token())).containsExactly("0", "b");
    assertThat(third.definition()).isEqualTo(first.definition());
    assertThat(third.message().id()).hasToString("report@1767225780000");
  }

  @Test
  void aSingleMessageKeepsOnlyTheHeadersThatDefineNoSeries() {
    Occurrence first =
        first(
            "Delay-Every=mine",
            "delay-every=1m",
            "Delay_For=1h",
            "delay-spread=1s",
            "delay-replaces=any",
            "delay-expires-after=5s",
            "traceparent=00-1",
            "tracestate=a",
            "tenant=7");
    DelayedMessage single =
        new Occurrence(first.successor(WRITTEN.plusSeconds(7_200), "a")).asSingleMessage();

    assertThat(headersOf(single))
        .containsExactly(
            "delay-topic=orders",
            "delay-id=report",
            "Delay-Every=mine",
            "delay-expires-after=5s",
            "delayed-traceparent=00-1",
            "delayed-tracestate=a",
            "tenant=7",
            "delay-until=1767232800000");
    var resent = (IndexedRecord) DECODER.decode(single.source(), WRITTEN);
    assertThat(resent.entry().kind()).isEqualTo(IndexEntry.EntryKind.MESSAGE);
    assertThat(resent.entry().scheduled()).contains(single.id());
  }

  /** The fixture has two SQS messages: a first occurrence and its successor. */
  @Test
  void readsStoredOccurrences() throws Exception {
    List<DelayedMessage> stored = new ArrayList<>();
    for (String body :
        Files.readAllLines(Path.of("src/test/resources/series/occurrences-v1.base64"))) {
      stored.addAll(new BundleCodec().decode(BundleBase64.parse(body)));
    }

    assertThat(stored)
        .allMatch(Occurrence::is)
        .map(Occurrence::new)
        .map(Occurrence::token)
        .containsExactly("0", "3k9z");
    assertThat(stored)
        .map(message ->
            SeriesHeaderParser.recurrenceOf(message)
                .orElseThrow()
                .after(message.due())
                .orElseThrow())
        .containsExactly(WRITTEN.plusSeconds(120), WRITTEN.plusSeconds(180));
  }
}
