package io.delayline.feature.requests.series;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.MessageDelivererFixture;
import io.delayline.relay.headers.RecordDecoderFixture;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SeriesContinuerTest {
  private int continued;

  /** Reports that another replica was first, so that nothing is sent. */
  private final TestIdIndex store =
      new TestIdIndex() {
        @Override
        public synchronized boolean markContinued(SeriesState seen, Instant now) {
          continued++;
          return false;
        }
      };

  @ParameterizedTest
  @CsvSource({"10, 1000000, 1", "10000, 1000000, 0", "10000, 1, 1"})
  @SuppressWarnings("NullAway") // Nothing is sent or reported.
  void onlyADefinitionWithManyHeadersWaitsForMemory(int headers, long reserved, int expected)
      throws InterruptedException {
    var budget = new InFlightBudget(100, 2_000_000);
    assertThat(budget.tryReserve(1, reserved)).isTrue();
    var host = new FakeHost(new ManualClock(NOON));
    var ender = new SeriesEnder(SeriesStopper.of(store, host.wall(), Duration.ZERO), null);
    var deliverer = new MessageDelivererFixture().deliverer;
    IndexedRecord definition = definition(headers);
    store.put(definition.entry(), NOON);
    store.putDefinition(definition.messageToDeliver().orElseThrow());

    new SeriesContinuer(ender, deliverer, null, budget, host)
        .check(definition.entry(), NOON.plus(Duration.ofHours(1)));

    assertThat(continued).isEqualTo(expected);
    assertThat(budget.reservedRecords()).isOne();
  }

  private static IndexedRecord definition(int headers) {
    List<Header> all = new ArrayList<>(Collections.nCopies(headers, Header.of("a", "")));
    all.add(Header.of("delay-topic", "orders"));
    all.add(Header.of("delay-id", "report"));
    all.add(Header.of("delay-every", "1m"));
    var record = new SourceRecord(new RecordOrigin("delay", 0, 0), NOON, null, null, all);
    return (IndexedRecord)
        RecordDecoderFixture.CANCELLING.withIdIndex(TopicPatterns.ALL).decode(record, NOON);
  }
}
