package io.delayline.ops.query.inspect;

import io.delayline.config.Config;
import io.delayline.ops.fact.stored.PromotionProgress;
import io.delayline.ops.source.table.Table;
import io.delayline.relay.checkpoint.Frontier;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The frontier, the cursors and their problems.
 *
 * @param frontier null if the table has none
 * @param problems each with its fix
 */
public record CheckpointReport(
    @Nullable Instant frontier,
    int shards,
    List<PromotionProgress.ShardProgress> cursors,
    List<String> problems) {
  private static final String NO_FRONTIER =
      "The table has no frontier item: no replica has run yet, or the item was deleted."
          + " A running replica recreates it.";

  public static CheckpointReport read(Table table, Config config, Instant now) {
    return PromotionProgress.read(table.checkpoints(), config, now)
        .map(CheckpointReport::of)
        .orElse(new CheckpointReport(null, 0, List.of(), List.of(NO_FRONTIER)));
  }

  public static CheckpointReport of(PromotionProgress progress) {
    List<String> problems = new ArrayList<>();
    progress
        .snapshot()
        .problems()
        .forEach(item -> problems.add(item.problem() + " " + item.advice()));
    progress.stallWarning().ifPresent(problems::add);
    Frontier frontier = progress.snapshot().frontier();
    return new CheckpointReport(
        Instant.ofEpochSecond(frontier.second()), frontier.shards(), progress.shards(), problems);
  }
}
