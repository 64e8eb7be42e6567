package io.delayline.relay.headers;

import static io.delayline.relay.headers.RecordDecoderFixture.CANCELLING;
import static io.delayline.relay.headers.RecordDecoderFixture.NOW;
import static io.delayline.relay.headers.RecordDecoderFixture.TIMESTAMP;
import static io.delayline.relay.headers.RecordDecoderFixture.accepted;
import static io.delayline.relay.headers.RecordDecoderFixture.headers;
import static io.delayline.relay.headers.RecordDecoderFixture.record;
import static io.delayline.relay.headers.RecordDecoderFixture.rejected;
import static io.delayline.relay.headers.RecordDecoderFixture.toOrders;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Look-alike names and padded, quoted or binary values, from intake to delivery. */
class HeaderSpellingTest {
  @Test
  void readsAndRemovesLookAlikesButStoresThemAsWritten() {
    var written =
        headers(
            "Delay-Topic",
            " orders\r\n",
            "DELAY_FOR",
            "\"5s\"",
            "delay-Partition",
            "\u00a02",
            "delay_id",
            " \"a\"");
    var message = accepted(written);
    assertThat(message.target()).isEqualTo(new DeliveryTarget("orders", 2));
    assertThat(message.due()).isEqualTo(TIMESTAMP.plusSeconds(5));
    assertThat(message.id().delayId()).isEqualTo(" \"a\"");
    assertThat(message.source().headers()).isEqualTo(written);
    assertThat(OutgoingHeaders.delivered(message))
        .allMatch(header -> header.name().startsWith("delayed-"));
  }

  @ParameterizedTest
  @CsvSource({"Delay-Cancel, true", "delay_cancel, TRUE", "delay-cancel, ' True '"})
  void recognisesACancel(String name, String value) {
    var headers = toOrders(name, value, "Delay-Id", "a", "delay-until", "1768521600000");
    assertThat(CANCELLING.decode(record(TIMESTAMP, headers), NOW)).isInstanceOf(CancelRecord.class);
    assertThat(rejected(headers).detail()).contains("DELAYLINE_CANCEL=on");
  }

  @ParameterizedTest
  @CsvSource({
    "Delay-Topic, audit",
    "delay_for, 1h",
    "Delay-Until, 1768521600000",
    "delay_retry, quick",
    "delay_reason, rain",
    "delay_cancel, false",
    "delay_partition, eu",
    "delay_failure, none",
    "delay_id, ''"
  })
  void deliversTheUsersOwnLookAlike(String name, String value) {
    var headers = toOrders("delay-for", "5s", name, value);
    var message = accepted(headers);
    assertThat(message.target()).isEqualTo(new DeliveryTarget("orders", null));
    assertThat(message.due()).isEqualTo(TIMESTAMP.plusSeconds(5));
    assertThat(OutgoingHeaders.delivered(message)).contains(headers.getLast());
  }

  @Test
  void rejectsCompetingLookAlikes() {
    assertThat(rejected(toOrders("Delay-For", "1s", "delay_for", "2s")).reason())
        .isEqualTo(RejectReason.BAD_HEADER);
    assertThat(rejected(toOrders("Delay-For", "1s", "Delay-Level", "2")).reason())
        .isEqualTo(RejectReason.AMBIGUOUS_TIME);
  }

  @Test
  void countsARetryWithLookAlikes() {
    var message = accepted(toOrders("Delay-Retry", " quick ", "delay_failure", "no stock\n"));
    assertThat(OutgoingHeaders.delivered(message))
        .map(header -> header.name() + "=" + header.text())
        .contains("delayed-attempt=1", "delayed-first-failure=no stock");
  }

  /** The last byte of these times is a space, a quote and invalid UTF-8. */
  @ParameterizedTest
  @ValueSource(longs = {1768521600032L, 1768521600034L, 1768521600255L})
  void readsABigEndianLong(long millis) {
    var headers = toOrders();
    headers.add(new Header("delay-until", ByteBuffer.allocate(8).putLong(millis).array()));
    assertThat(accepted(headers).due().toEpochMilli()).isEqualTo(millis);
  }
}
