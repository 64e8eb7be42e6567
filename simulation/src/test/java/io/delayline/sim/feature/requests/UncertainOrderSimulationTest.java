package io.delayline.sim.feature.requests;

import static io.delayline.sim.harness.workload.IdIndexWorkload.Placement.on;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.SourceLog;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import io.delayline.sim.harness.workload.ShopLoad;
import java.util.stream.Collectors;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Records without a key reach any partition, and a request must never lose its order silently. */
@ExtendWith(MutedLogs.class)
class UncertainOrderSimulationTest {
  enum Request {
    CANCEL,
    REPLACEMENT,
    CANCEL_BY_DUE_TIME
  }

  @ParameterizedTest
  @EnumSource
  void aProblemNamesExactlyTheIdsWithEqualTimestampsInDifferentPartitions(Request request) {
    Scenario s = new Scenario(Seeds.exploredOr(0), ShopLoad.CONFIG).withSteadyServices();
    s.env()
        .topics()
        .reportLog(new SourceLog(SimEnvironment.DELAY_TOPIC, "log", s.random().nextBoolean()));
    var ids = new ShopLoad(s).ids;
    for (int i = 0; i < 32; i++) {
      String id = "order-" + i;
      double start = 10 + 40 * i;
      // Either record can be read first, alone or in a read that other ids share.
      var message = new Placement(i % 4, start + 2, s.random().nextInt(2));
      var other = new Placement(i / 4 % 4, start + (i < 16 ? 2 : 2 + i % 2), s.random().nextInt(2));
      for (int earlier = s.random().nextBoolean() ? 25 : 0; earlier > 0; earlier--) {
        ids.cancel(id, on(0, start));
      }
      for (int shared = s.random().nextInt(2) * 8; shared > 0; shared--) {
        ids.cancel(id + "-" + shared, shared % 2 == 0 ? message : other);
      }
      var sent = ids.messageUntil(id, message, start + 35);
      switch (request) {
        case CANCEL -> ids.cancel(id, other);
        case REPLACEMENT -> ids.replace(id, other, 30);
        case CANCEL_BY_DUE_TIME -> ids.cancelByDueTime(id, other, start + 35);
      }

      s.run(start + 39);

      String problems =
          s.env().fleet().all().stream()
              .flatMap(each -> each.replica().problems().stream())
              .collect(Collectors.joining());
      boolean isTie =
          message.partition() != other.partition() && message.created() == other.created();
      if (isTie) {
        assertThat(problems)
            .containsPattern(
                "Last %s:[^.]*'%s'".formatted(sent.delivered() ? "missed" : "cancelled", id));
      } else {
        assertThat(problems).doesNotContain("'" + id + "'");
      }
    }
  }
}
