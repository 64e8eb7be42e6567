package io.delayline.sim.used;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.engine.Seeds;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Runs the real commands in an installation with hours of {@link History}. */
class UsedInstallationSimulationTest {
  @Test
  void commandsSayWhatHasHappenedAndWhatThenHappens() {
    Set<KnownFault> unseen = EnumSet.allOf(KnownFault.class);
    try (var run = new ScenarioRun(Seeds.exploredOr(0), _ -> {})) {
      run.assertNoViolations(violations(new History(run), unseen::remove));
    }
    if (!Seeds.isExploring()) {
      assertThat(unseen).as("known faults that no longer occur, and must leave the list").isEmpty();
    }
  }

  private static List<String> violations(History history, Consumer<KnownFault> seen) {
    List<Answer> answers = new ArrayList<>();
    for (int minute : History.INSPECTIONS) {
      history.runUntil(minute);
      answers.addAll(new Questions(history).askAll());
    }
    history.runUntil(History.END);

    var oracle = new AnswerOracle(history);
    List<String> violations = new ArrayList<>(oracle.unplannedOutcomes());
    for (Disagreement each : answers.stream().flatMap(oracle::check).toList()) {
      KnownFault.of(each, history).ifPresentOrElse(seen, () -> violations.add(each.toString()));
    }
    return violations;
  }
}
