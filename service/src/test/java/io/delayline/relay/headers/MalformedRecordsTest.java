package io.delayline.relay.headers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.Fuzz;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.requests.headers.RequestDecoder;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.Rejection;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import io.delayline.model.TargetRules;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Fuzzes the decoder, and the codec with the accepted records. */
class MalformedRecordsTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Duration HORIZON = Duration.ofDays(400);

  private final RecordDecoder decoder =
      new RequestDecoder(
          new MessageDecoder(
              new TargetRules(Set.of("delay"), Set.of("delay.dlt"), List.of("t*", "nowhere")),
              List.of(Duration.ofSeconds(1), Duration.ofSeconds(5)),
              HORIZON,
              Map.of("x", new RetryPolicy(List.of(Duration.ofSeconds(1)), 50, Optional.empty()))),
          false);
  private final BundleCodec codec = new BundleCodec();
  private final BundlePacker packer = new BundlePacker(codec, 61_440);

  /** Accepted records must also survive a round trip through a bundle. */
  @Test
  void acceptsEveryRecordOrGivesRejectionReason() throws Exception {
    int inputs = Fuzz.inputs(45_000);
    Random random = Fuzz.random(1);
    MalformedRecords records = new MalformedRecords(random);
    Map<io.delayline.model.RejectReason, Integer> reasons =
        new EnumMap<>(io.delayline.model.RejectReason.class);
    int accepted = 0;
    for (int i = 0; i < inputs; i++) {
      SourceRecord record = records.next(new RecordOrigin("delay", 3, i), NOW);
      switch (decoder.decode(record, NOW)) {
        case DecodedRecord.Accepted(DelayedMessage message) -> {
          accepted++;
          assertAcceptable(record, message, i);
        }
        case DecodedRecord.NeedsStep request -> throw new AssertionError(request);
        case DecodedRecord.Rejected(Rejection rejection) -> {
          reasons.merge(rejection.reason(), 1, Integer::sum);
          check(rejection.detail().length() > 10 && rejection.detail().length() <= 501, i);
          check(rejection.detail().chars().noneMatch(Character::isISOControl), i);
        }
      }
    }
    assertThat(accepted).isBetween(inputs / 10, inputs * 9 / 10);
    assertThat(reasons).as("%s", reasons).hasSizeGreaterThan(8);
  }

  private void assertAcceptable(SourceRecord record, DelayedMessage message, int i)
      throws Exception {
    check(message.source().equals(record), i);
    check(!message.due().isBefore(MessageId.EARLIEST_DUE), i);
    check(!message.due().isAfter(NOW.plus(HORIZON)), i);
    check(!message.id().delayId().isEmpty(), i);
    check(message.id().delayId().getBytes(UTF_8).length <= MessageId.MAX_BYTES, i);
    check(TargetRules.isLegalName(message.target().topic()), i);
    if (i % 4 == 0) { // Sampled, because packing is slow.
      var packed = packer.pack(List.of(message)).getFirst();
      DelayedMessage read = codec.decode(packed.bundle()).getFirst();
      check(read.id().equals(message.id()) && read.target().equals(message.target()), i);
      assertThat(read.source()).usingRecursiveComparison().isEqualTo(record);
    }
  }

  private static void check(boolean holds, int input) {
    if (!holds) {
      throw new AssertionError("seed " + Fuzz.seed() + ", input " + input);
    }
  }
}
