package io.delayline.feature.requests.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.CANCELLING;
import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.ORIGIN;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class UpToParameterTest {
  private static final String DUE = "2026-02-01T00:00:00Z";
  private static final String SUFFIX = "; up-to=1767225600000 delay-3-17";
  private static final RecordPosition ORIGINAL =
      new RecordPosition(Instant.parse("2026-01-01T00:00:00Z"), new RecordOrigin("delay", 3, 17));

  private static RecordPosition cancelsUpTo(String until, String name, String value) {
    var record = record(TIMESTAMP, toOrders("delay-id", "a", "delay-until", until, name, value));
    return ((CancelRecord) CANCELLING.decode(record, NOW)).cancel().position();
  }

  @Test
  void limitsRequestsByDueTime() {
    assertThat(cancelsUpTo(DUE, "delay-cancel", "true" + SUFFIX)).isEqualTo(ORIGINAL);
    assertThat(cancelsUpTo("2026-03-01T00:00Z", "delay-replaces", DUE + SUFFIX))
        .isEqualTo(ORIGINAL);
  }

  @Test
  void neverExtendsARequestBeyondItsOwnTimestamp() {
    String future = UpToParameter.limit("true", new RecordPosition(NOW, ORIGIN));
    assertThat(cancelsUpTo(DUE, "delay-cancel", future))
        .isEqualTo(new RecordPosition(TIMESTAMP, ORIGIN));
  }

  @Test
  void replacesAnEarlierLimit() {
    assertThat(UpToParameter.limit("any; up-to=5 other-0-0", ORIGINAL)).isEqualTo("any" + SUFFIX);
  }

  @Test
  void rejectsAMalformedLimitInsteadOfIgnoringIt() {
    var headers = toOrders("delay-id", "a", "delay-until", DUE, "delay-cancel", "true; up-to=soon");
    assertThat(rejected(CANCELLING, record(TIMESTAMP, headers)).reason())
        .isEqualTo(RejectReason.BAD_HEADER);
  }
}
