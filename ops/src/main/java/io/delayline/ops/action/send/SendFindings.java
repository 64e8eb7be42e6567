package io.delayline.ops.action.send;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a send or its dry run has found.
 *
 * @param delayTopics those that the records use, sorted
 * @param ids null unless the input has lines, or it is the dry run of a series
 * @param dryRun null unless it was one
 * @param refusal null unless the input was refused before its first line
 * @param succeeded whether nothing has failed, and no rejection is predicted
 */
public record SendFindings(
    List<String> delayTopics,
    SendResult result,
    InputSummary summary,
    KnownIds.@Nullable IdCounts ids,
    @Nullable DryRunResult dryRun,
    @Nullable DryRunResult refusal,
    boolean succeeded) {
  SendFindings withIds(KnownIds.IdCounts counts) {
    return new SendFindings(delayTopics, result, summary, counts, dryRun, refusal, succeeded);
  }
}
