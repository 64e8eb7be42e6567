package io.delayline.feature.requests.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.Lane;
import io.delayline.model.SourcePartition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WaitProblemsTest {
  private static final SourcePartition PARTITION = new SourcePartition("delay", 3);

  @ParameterizedTest
  @EnumSource(PartitionWatch.Cause.class)
  void advisesMoreReplicasOnlyForABacklog(PartitionWatch.Cause cause) {
    String advice = adviceFor(cause);

    assertThat(advice).contains("delay-3");
    assertThat(advice.contains("More replicas")).isEqualTo(cause == PartitionWatch.Cause.BACKLOG);
  }

  @ParameterizedTest
  @EnumSource(PartitionWatch.Cause.class)
  void runbookHasARowForEachCause(PartitionWatch.Cause cause) throws IOException {
    List<String> quotes =
        Files.readAllLines(Path.of("..", "ops", "runbooks", "cancel-wait.md")).stream()
            .filter(line -> line.startsWith("| `"))
            .map(line -> line.substring("| `".length(), line.indexOf("` |")))
            .toList();

    assertThat(quotes).filteredOn(adviceFor(cause)::contains).hasSize(1);
  }

  @Test
  void advisesAnOwnDelayTopicOnlyWithoutAListOfTargets() {
    var laggard = new GroupProgress.Laggard(PARTITION, PartitionWatch.Cause.TRANSACTION);

    assertThat(WaitProblems.cause(laggard, false)).contains("its own delay topic");
    assertThat(WaitProblems.cause(laggard, true))
        .contains("delay-3 is behind an open transaction", "commit more often")
        .doesNotContain("its own delay topic");
  }

  @Test
  void namesTheWaitingTargets() {
    assertThat(waiting(Optional.empty(), false)).contains("up to 40 s", "All targets wait. Why.");
    assertThat(waiting(Optional.of(Lane.except(List.of("mail", "billing.*"))), false))
        .contains("Only these targets wait: billing.*, mail. Why.");
    assertThat(waiting(Optional.of(Lane.except(List.of("a", "b", "c", "d", "e", "f", "g"))), false))
        .contains("Only these targets wait: a, b, c, d, e and 2 more. Why.");
  }

  @Test
  void warnsOfFailedCancelsOnlyOnceMessagesNoLongerWait() {
    assertThat(waiting(Optional.empty(), false)).doesNotContain("may fail");
    assertThat(waiting(Optional.empty(), true)).contains("cancels may fail");
    assertThat(WaitProblems.stuck(List.of(PARTITION)))
        .startsWith("Intake is stuck in delay-3.")
        .doesNotContain("may fail");
  }

  private static String adviceFor(PartitionWatch.Cause cause) {
    return WaitProblems.cause(new GroupProgress.Laggard(PARTITION, cause), false);
  }

  private static String waiting(Optional<Lane> punctual, boolean hasWaitedTooLong) {
    return WaitProblems.waiting(Duration.ofSeconds(40), punctual, "Why.", hasWaitedTooLong);
  }
}
