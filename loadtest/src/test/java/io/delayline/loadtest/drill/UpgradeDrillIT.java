package io.delayline.loadtest.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.loadtest.deployment.LocalTestbed;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Needs the git history or {@code DELAYLINE_RELEASED_JAR}, unless the jars are in the cache. */
@Tag("drill")
@Tag("upgrade")
@Tag(DrillTestSupport.ESSENTIAL)
@Isolated("Several replicas run at once, and the jars may have to be built")
class UpgradeDrillIT {
  /**
   * Two loads at once overload two cores, so a drill starts when the others only wait. The newest
   * release is first, so that another drill runs while it waits to roll back.
   */
  @Test
  void upgradesAndRollsBackToTheNewestRelease() {
    List<ReleasedJar> releases = DrillTestSupport.releases();
    releases.parallelStream().forEach(ReleasedJar::find);
    assertThat(Drills.upgrades()).containsAll(releases.stream().map(UpgradeDrill::new).toList());
    Semaphore machine = new Semaphore(1, true);
    List<Future<DrillResult>> results = new ArrayList<>();
    try (LocalTestbed testbed = DrillTestSupport.startTestbed();
        var threads = Executors.newCachedThreadPool()) {
      for (ReleasedJar release : releases.reversed()) {
        LoadTurn turn = new LoadTurn(machine);
        turn.take();
        results.add(
            threads.submit(() -> new InTurn(new UpgradeDrill(release), turn).result(testbed)));
      }
    }
    assertThat(results).map(Future::get).allSatisfy(DrillTestSupport::assertPassed);
  }

  private record InTurn(UpgradeDrill drill, LoadTurn turn) implements Drill {
    DrillResult result(LocalTestbed testbed) {
      try {
        return DrillResult.of(this, testbed, DrillScale.SHORT, false);
      } finally {
        turn.release();
      }
    }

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
      return drill.run(context, turn);
    }

    @Override
    public void verify(DrillContext context) {
      drill.verify(context);
    }
  }
}
