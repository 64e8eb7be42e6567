package io.delayline.sim.used;

import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.engine.Seeds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Runs the real commands in an installation with hours of {@link History}. */
class UsedInstallationSimulationTest {
  @Test
  void commandsSayWhatHasHappenedAndWhatThenHappens() {
    try (var run = new ScenarioRun(Seeds.exploredOr(0), _ -> {})) {
      run.assertNoViolations(violations(new History(run)));
    }
  }

  private static List<String> violations(History history) {
    List<Answer> answers = new ArrayList<>();
    for (int minute : History.INSPECTIONS) {
      history.runUntil(minute);
      answers.addAll(new Questions(history).askAll());
    }
    history.runUntil(History.END);

    var oracle = new AnswerOracle(history);
    List<String> violations = new ArrayList<>(oracle.unplannedOutcomes());
    answers.stream().flatMap(oracle::check).map(Disagreement::toString).forEach(violations::add);
    return violations;
  }
}
