package io.delayline.feature.requests.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.compat.BundleDump;
import io.delayline.compat.Released;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.RecordDecoderFixture;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The stored occurrences of a series are exchanged with 0.3.0 both ways. */
class ReleasedOccurrencesTest {
  private static final Instant SECOND_DUE = Instant.parse("2026-01-17T08:00:00Z");

  private final BundleCodec codec = new BundleCodec();

  @ParameterizedTest
  @CsvSource({"first, 0, 2026-01-17T08:00:00Z", "successor, 3k9z, 2026-01-18T08:00:00Z"})
  void readsAndWritesTheReleasedBody(String form, String token, Instant next) throws Exception {
    List<Header> headers =
        toOrders(
            "delay-id", "report",
            "delay-cron", "0 9 * * *",
            "delay-zone", "Europe/Berlin",
            "traceparent", "00-1-2-01");
    var definition =
        (IndexedRecord)
            RecordDecoderFixture.CANCELLING
                .withIdIndex(TopicPatterns.ALL)
                .decode(record(TIMESTAMP, headers), NOW);
    DelayedMessage first = definition.messageToDeliver().orElseThrow();
    DelayedMessage message =
        form.equals("first") ? first : new Occurrence(first).successor(SECOND_DUE, token);
    String fixture = "0.3.0/sqs/occurrence-" + form + ".txt";
    String written =
        BundleBase64.of(new BundlePacker(codec, 65_536).pack(List.of(message)).getFirst().bundle());
    Released.recordIfRequested(fixture, List.of(written));
    String released = Released.lines(fixture).getFirst();

    assertThat(BundleDump.of(written)).isEqualTo(BundleDump.of(released));
    DelayedMessage read = codec.decode(BundleBase64.parse(released)).getFirst();
    assertThat(Occurrence.is(read)).isTrue();
    assertThat(new Occurrence(read).token()).isEqualTo(token);
    assertThat(new Occurrence(read).definition().order()).isEqualTo(definition.entry().order());
    assertThat(SeriesHeaderParser.recurrenceOf(read).orElseThrow().after(read.due()))
        .contains(next);
  }
}
