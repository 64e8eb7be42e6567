package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogSummary;
import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.ops.cli.text.BacklogText;
import io.delayline.ops.fact.withdrawal.KnownPurges;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the text that follows the table of {@code backlog}. */
class BacklogNotesTest {
  private static final int TABLE_LINES = 2 + BacklogSummary.LABELS.size();
  private static final long DUE = NOON.getEpochSecond() + 7_200;
  private static final BacklogMinute TWENTY = new BacklogMinute(DUE, 20, 2_000);

  private Supplier<PurgeRules> purges = () -> PurgeRules.NONE;

  @Test
  void neverClaimsThatTheCountsAreExact() {
    assertThat(afterTable(TWENTY))
        .containsExactly(
            "last due: 2026-06-01T14:00:00Z (rounded down to the minute)",
            "promotion lag: 0 s",
            "consumer lag: 0",
            "The counts are exact only a minute after the last write, and not after a crash.");
  }

  @Test
  void saysHowOldTheCountsCanBeIfThereAreNone() {
    assertThat(String.join(" ", afterTable()))
        .contains("a minute after the last write", "Delays under a minute are not counted")
        .satisfies(text -> assertThat(text.split(" ")).hasSizeLessThanOrEqualTo(40));
  }

  @Test
  void namesAPurgeInOneLine() {
    purges = () -> new PurgeRules(1, List.of(purge("5f3a9c1e", NOON)));

    assertThat(afterTable(TWENTY))
        .hasSize(5)
        .endsWith("'remaining' includes any messages that purge 5f3a9c1e of orders will drop.");
  }

  @Test
  void staysWithinFortyWordsWithCancelsAndSeveralPurges() {
    purges =
        () -> new PurgeRules(2, List.of(purge("new", NOON), purge("old", NOON.minusSeconds(1))));

    assertThat(String.join(" ", afterTable(new BacklogMinute(DUE, 20, 2_000, 1, 5))))
        .contains("purge new of orders and 1 more", "'remaining' is an estimate")
        .satisfies(text -> assertThat(text.split(" ")).hasSizeLessThanOrEqualTo(40));
  }

  @Test
  void saysThatThePurgesAreUnreadable() {
    purges =
        () -> {
          throw new InvalidPurgeRulesException("Upgrade it.");
        };

    assertThat(afterTable(TWENTY)).endsWith("Purges are not applied to this result. Upgrade it.");
  }

  private static PurgeRule purge(String id, Instant created) {
    return new PurgeRule(id, "orders", NOON, NOON, created, Instant.MAX);
  }

  private List<String> afterTable(BacklogMinute... minutes) {
    var summary = BacklogSummary.of(List.of(minutes), NOON);
    var report =
        new BacklogReport(
            NOON,
            summary.remaining(),
            OverdueMessages.NONE,
            summary.amounts(),
            summary.last().orElse(null),
            new BacklogReport.PromotionLag(NOON, 0, null),
            List.of(),
            null,
            null,
            BacklogQuery.purgeNote(KnownPurges.read(purges)).orElse(null),
            BacklogSummary.ACCURACY_NOTE);
    List<String> lines = BacklogText.lines(report, false);
    assertThat(lines.getFirst())
        .isEqualTo(
            "waiting: %d, counted at %s",
            Stream.of(minutes).mapToLong(each -> each.records() - each.cancelled()).sum(), NOON);
    return lines.subList(TABLE_LINES, lines.size());
  }
}
