package io.delayline.feature.requests.series;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestIdIndex;
import io.delayline.feature.events.EventPublisher;
import io.delayline.feature.events.FakeEventSink;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.delivery.MessageDelivererFixture;
import io.delayline.relay.headers.RecordDecoderFixture;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.InFlightBudget;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.MeterNames;
import io.delayline.runtime.QueuedExecutor;
import io.delayline.runtime.RateLimitedLogger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

class OccurrenceHandlerTest {
  private final ManualClock clock = new ManualClock(NOON);
  private final QueuedExecutor threads = new QueuedExecutor();
  private final TestIdIndex store = new TestIdIndex();

  /** The claim finds that the definition is not stored yet, and tries to store it. */
  @Test
  void deliversAClaimedOccurrenceWhenAShutdownRefusesItsBackgroundWrite()
      throws InterruptedException {
    IndexedRecord definition = definition();
    DelayedMessage first = definition.messageToDeliver().orElseThrow();
    store.put(definition.entry(), NOON.plus(Duration.ofDays(1)));
    List<DelayedMessage> delivered = new ArrayList<>();

    handler().handle(first, (single, _) -> delivered.add(single), _ -> {});
    threads.shutdown();
    threads.runAll();

    assertThat(delivered).extracting(DelayedMessage::id).containsExactly(first.id());
    assertThat(store.definition(definition.entry())).isEmpty();
  }

  @SuppressWarnings("NullAway") // Nothing is purged, and no successor is sent.
  private OccurrenceHandler handler() throws InterruptedException {
    var host =
        new FakeHost(clock) {
          @Override
          public Executor threads() {
            return threads;
          }
        };
    var skew = new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2));
    skew.observe(clock.instant(), skew.begin());
    var registry = new SimpleMeterRegistry();
    var log = new RateLimitedLogger(clock::nanos, _ -> {});
    var events =
        new EventPublisher(
            new FakeEventSink(), Runnable::run, registry.counter(MeterNames.EVENTS_LOST), log);
    var ender =
        new SeriesEnder(
            SeriesStopper.of(store, clock, Duration.ZERO),
            new SeriesReporter(registry, events, log, clock));
    var waitingCalls = new InFlightBudget(100, 1_000_000);
    return new OccurrenceHandler(
        ender, new MessageDelivererFixture().deliverer, null, null, waitingCalls, skew, host);
  }

  private static IndexedRecord definition() {
    List<Header> headers =
        List.of(
            Header.of("delay-topic", "orders"),
            Header.of("delay-id", "report"),
            Header.of("delay-every", "1m"));
    var record = new SourceRecord(new RecordOrigin("delay", 0, 0), NOON, null, null, headers);
    return (IndexedRecord)
        RecordDecoderFixture.CANCELLING.withIdIndex(TopicPatterns.ALL).decode(record, NOON);
  }
}
