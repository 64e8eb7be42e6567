package io.delayline.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.events.LifecycleEvent.EventType;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The punctuality of bursts in which most messages are cancelled. */
class CancelLogSimulationTest {
  private static final int BURST = Integer.getInteger("simulation.burst", 200_000);

  @ParameterizedTest
  @CsvSource({"packed", "on"})
  void burst(String mode) {
    var s =
        new Scenario(
            1,
            ScenarioConfig.DEFAULT
                .replicas(10)
                .partitions(20)
                .with("CANCEL", mode)
                .with("EVENTS_TOPIC", "events")
                .with("BURST_QUEUE", "bursts"));
    double due = 300;
    List<SimLedger.TrackedRecord> kept = new ArrayList<>();
    for (int i = 0; i < BURST; i++) {
      double created = 5 + 10.0 * i / BURST;
      var message = timeout(s, created, due - created, i % 10 == 0 ? -1 : 10);
      if (i % 10 == 0) {
        kept.add(message);
      }
    }
    List<SimLedger.TrackedRecord> unrelated = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      unrelated.add(s.env().produce(100, due - 100 + 1 + i / 10.0, "t1"));
    }
    s.run(due + 130);
    System.out.printf(
        "RESULT %s late %.2f unrelated %.2f packs %d singles %d rcu %.0f wcu %.0f%n",
        mode,
        Scenario.maxLateness(kept),
        Scenario.maxLateness(unrelated),
        s.env().table().markers().packs().size(),
        s.env().table().markers().size(),
        s.env().table().throughput().reads().consumedUnits(),
        s.env().table().throughput().writes().consumedUnits());
    assertThat(s.env().cancelResults().count(EventType.CANCELLED)).isEqualTo(BURST - kept.size());
    assertThat(s.violationsExceptLateness()).isEmpty();
  }

  /** Produces a message with a UUID, and cancels it after this many seconds unless negative. */
  private static SimLedger.TrackedRecord timeout(
      Scenario s, double created, double delay, double cancelledAfter) {
    SimLedger.TrackedRecord message = s.env().produce(created, delay, "t0");
    message.id = new UUID(s.random().nextLong(), s.random().nextLong()).toString();
    s.env().catalog().registerReplacement(message.id, message.due, message.number);
    if (cancelledAfter >= 0) {
      CancelGenerator.write(
          s.env(),
          message.partition,
          created + cancelledAfter,
          message.due,
          new CancelIntent(message, false));
    }
    return message;
  }
}
