package io.delayline.ops.recovery;

import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.plan.RecoveryPlan;
import io.delayline.ops.recovery.survey.LostQueue;
import io.delayline.ops.recovery.survey.PromotionStart;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.util.Optional;

/**
 * One run of {@code delayline recover}. It skips a message only on positive evidence, and stores
 * every other one again; docs/maintainer/features.md has the argument. Call each restoring method
 * once, in the order below.
 */
public sealed interface Recovery permits QueueRecovery, FullComparison {
  /**
   * Chooses the mode, and reads the table and the delay topics. Changes nothing.
   *
   * @param table empty if the installation's table does not exist
   * @throws ConfigurationException if the settings are not the replicas', the heap is too small, or
   *     replicas run that must be stopped and this is no dry run
   */
  static Recovery survey(RecoveryContext context, Optional<Table> table, boolean isDryRun) {
    // A replica commits as it leaves the group, so the offsets are read after the members.
    boolean replicasRun = context.runningReplicas() > 0;
    context.offsets().read();
    PromotionStart start = PromotionStart.of(context, table);
    Optional<String> obstacle = LostQueue.obstacle(context, start);
    if (replicasRun && obstacle.isEmpty()) {
      return QueueRecovery.survey(context, table.orElseThrow(), start);
    }
    if (!isDryRun) {
      obstacle.ifPresent(context::requireNoReplicas);
    }
    return FullComparison.survey(context, table, start);
  }

  /** Returns the plan for what was found so far. Reads the copy, unless that has happened. */
  RecoveryPlan plan();

  /** Throws a {@link ConfigurationException} if the operator has yet to pass --unverified. */
  void requireChoice();

  /**
   * Restores everything but single messages. Stopped replicas may start afterwards.
   *
   * @param table the installation's table, which must exist now
   */
  void restoreRequests(Table table);

  /** Stores the missing messages that were found so far. The plan can gain gaps from this. */
  void restoreMessages(Table table);

  /**
   * Completes a plan that {@linkplain RecoveryPlan#searchesFurther searches further}, which can
   * take hours. Changes nothing: call {@link #restoreMessages} again afterwards.
   */
  default void searchFurther() {}
}
