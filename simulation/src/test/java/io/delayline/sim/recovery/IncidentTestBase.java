package io.delayline.sim.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.sim.harness.MutedLogs;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.recovery.Incident.Damage;
import java.util.EnumSet;
import org.junit.jupiter.api.extension.ExtendWith;

/** Sets up a single incident with real periods. */
@SuppressWarnings("NullAway.Init") // Each test first calls prepare.
@ExtendWith(MutedLogs.class)
abstract class IncidentTestBase {
  static final ScenarioConfig SETUP =
      ScenarioConfig.DEFAULT
          .replicas(1)
          .with("CANCEL", "on")
          .with("ID_INDEX", "on")
          .with("EVENTS_TOPIC", Incident.EVENTS_TOPIC);

  /** The replicas create the checkpoint, so the journal has their settings from the beginning. */
  static final ScenarioConfig NEW_TABLE = SETUP.shards(0);

  Scenario s;
  Incident incident;
  RecoveryWorkload workload;

  void prepare(ScenarioConfig setup, double damagedAt, Damage damage) {
    s = new Scenario(Seeds.exploredOr(1), setup);
    s.env().behavior().withoutMissedDeletes(); // The tests count deliveries exactly.
    incident = new Incident(s, setup, damagedAt, EnumSet.of(damage));
    workload = new RecoveryWorkload(s, incident);
  }

  /** Prepares the recovery of a purged queue beside running replicas. */
  void purge(ScenarioConfig setup, double at, double recoveredAt) {
    prepare(setup, at, Damage.QUEUES_PURGED);
    incident.whileRunning(recoveredAt).damagedUntil = at;
  }

  void deleteAll(ItemKind kind) {
    new SimTableMaintenance(s.env().table(), s.random()).delete(kind, 1);
  }

  RecoveryPlan recoverAndCheck(double until) {
    RecoveryPlan plan = incident.run();
    s.run(until);
    assertThat(workload.violations(plan, true)).isEmpty();
    return plan;
  }

  void retainFrom(double seconds) {
    incident.beforeRecovery = () -> incident.retainFrom(SimEnvironment.instant(seconds));
  }

  /** Leaves the table as an earlier release would have. */
  void forgetJournal() {
    incident.beforeRecovery = () -> s.env().table().editor().deleteAll(ItemKind.JOURNAL);
  }
}
