package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** {@code check} and {@code shards} on a valid checkpoint and on corrupt ones. */
class CheckpointCommandsIT extends AbstractInstallationScenario {
  private static final String FIX_CURSORS = "Set the 'second' of each invalid cursor";
  private static final String FIX_FRONTIER = "Delete the invalid frontier";

  private final long now = Instant.now().getEpochSecond();

  CheckpointCommandsIT(OpsTestDeployment deployment) {
    super(deployment);
  }

  @Test
  void shardsOnlyRaisesTheCount() {
    create("raised");
    assertRejected(4, site.table(), "no replica has run");
    writeCheckpoint();

    assertThat(cli(0, "shards 16").strip()).contains("16 shards now").hasLineCount(1);
    assertThat(cli(0, "shards 16").strip()).contains("16 shards already").hasLineCount(1);
    assertRejected(8, site.table(), "16");

    assertThat(site.rows().shards()).isEqualTo(16);
    assertThat(site.rows().cursors()).hasSize(16);
  }

  @Test
  void bothNameTheCorruptItems() {
    create("corrupt-checkpoint");
    writeCheckpoint();
    set("cursor#1", 0);
    assertCheckReports("cursor of shard 1", FIX_CURSORS);

    writeCheckpoint();
    set("frontier", now + Duration.ofDays(365).toSeconds());
    assertCheckReports("frontier", FIX_FRONTIER);

    List.of("frontier", "cursor#0", "cursor#1", "cursor#2", "cursor#3")
        .forEach(item -> set(item, -5));
    String cursors = "cursor#0, cursor#1, cursor#2 and cursor#3.";
    assertCheckReports("frontier, " + cursors, FIX_CURSORS, FIX_FRONTIER);
    assertRejected(8, "frontier, " + cursors);

    site.rows().remove("frontier");
    assertRejected(8, "4 checkpoint items are invalid: " + cursors);

    writeCheckpoint();
    cli(0, "check");
  }

  private void writeCheckpoint() {
    IntStream.range(0, 4).forEach(shard -> site.rows().cursor(shard, now));
    set("frontier", now);
    site.rows().control("frontier", "shards", AttributeValue.fromN("4"));
  }

  private void set(String item, long second) {
    site.rows().control(item, "second", AttributeValue.fromN(Long.toString(second)));
  }

  private void assertRejected(int shards, String... parts) {
    assertThat(cli(1, "shards " + shards).strip()).contains(parts).endsWith(".").hasLineCount(1);
  }

  private void assertCheckReports(String... parts) {
    assertThat(cli(1, "check").lines().filter(line -> line.startsWith("PROBLEM")))
        .singleElement()
        .asString()
        .contains(parts);
  }
}
