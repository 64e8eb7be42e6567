package io.delayline.feature.requests.headers;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.MessageDecoder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A message that was accepted under a longer horizon can still be cancelled, moved and found. */
class LoweredHorizonTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant DUE = NOW.plus(Duration.ofDays(90));

  private final RequestDecoder decoder =
      new RequestDecoder(
          new MessageDecoder(
              new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("*")),
              List.of(),
              Duration.ofDays(30),
              Map.of()),
          true);

  private static SourceRecord record(Header... more) {
    List<Header> headers =
        new ArrayList<>(List.of(Header.of("delay-topic", "orders"), Header.of("delay-id", "a")));
    headers.addAll(List.of(more));
    return new SourceRecord(new RecordOrigin("delay", 0, 7), NOW, null, null, headers);
  }

  private static Header time(String name, Instant time) {
    return Header.of(name, time.toString());
  }

  private Instant cancelledDue(SourceRecord request) {
    return ((CancelRecord) decoder.decode(request, NOW)).cancel().subject().due();
  }

  private RejectReason rejection(SourceRecord record) {
    return ((DecodedRecord.Rejected) decoder.decode(record, NOW)).rejection().reason();
  }

  @Test
  void aRequestMayNameATimeBeyondTheHorizon() {
    assertThat(cancelledDue(record(time("delay-until", DUE), Header.of("delay-cancel", "true"))))
        .isEqualTo(DUE);
    assertThat(cancelledDue(record(Header.of("delay-for", "1d"), time("delay-replaces", DUE))))
        .isEqualTo(DUE);
  }

  @Test
  void aNewMessageMustBeWithinTheHorizon() {
    assertThat(rejection(record(time("delay-until", DUE)))).isEqualTo(RejectReason.TOO_FAR);
    assertThat(rejection(record(Header.of("delay-for", "31d"), time("delay-replaces", DUE))))
        .isEqualTo(RejectReason.TOO_FAR);
    assertThat(
            decoder
                .withLongestHorizon()
                .decode(record(time("delay-until", DUE)), NOW)
                .messageToDeliver())
        .isPresent();
  }

  @Test
  void aCancelForATimeThatNoHorizonAllowsIsRejected() {
    Header never = time("delay-until", NOW.plus(Duration.ofDays(3_651)));
    assertThat(rejection(record(never, Header.of("delay-cancel", "true"))))
        .isEqualTo(RejectReason.TOO_FAR);
  }
}
