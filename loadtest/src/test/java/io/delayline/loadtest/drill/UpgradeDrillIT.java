package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Needs the git history or {@code DELAYLINE_RELEASED_JAR}, unless the jars are in the cache. */
@Tag("drill")
@Isolated("Several replicas run at once, and the jars may have to be built")
class UpgradeDrillIT {
  /**
   * Two loads at once overload two cores, so each drill starts when the previous one only waits for
   * its last records.
   */
  @Test
  void upgradesFromEveryReleaseAndRollsBackToTheNewest() throws InterruptedException {
    Stream.of(ReleasedJar.values())
        .parallel()
        .filter(ReleasedJar::isSelected)
        .forEach(ReleasedJar::find);
    assertThat(Drills.upgrades()).isNotEmpty();
    Semaphore turn = new Semaphore(1);
    try (LocalTestbed testbed = DrillTestSupport.startTestbed();
        var threads = Executors.newCachedThreadPool()) {
      List<Callable<DrillResult>> drills =
          Drills.upgrades().stream()
              .<Callable<DrillResult>>map(drill ->
                  () -> DrillResult.of(new InTurn(drill, turn), testbed, DrillScale.SHORT, false))
              .toList();
      assertThat(threads.invokeAll(drills))
          .map(Future::get)
          .allSatisfy(DrillTestSupport::assertPassed);
    }
  }

  private record InTurn(Drill drill, Semaphore turn) implements Drill {
    @Override
    public String name() {
      return drill.name();
    }

    @Override
    public String description() {
      return drill.description();
    }

    @Override
    public int run(DrillContext context) {
      turn.acquireUninterruptibly();
      try {
        return drill.run(context);
      } finally {
        turn.release();
      }
    }

    @Override
    public void verify(DrillContext context) {
      drill.verify(context);
    }
  }
}
