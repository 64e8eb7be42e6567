package io.delayline.feature.requests.index;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Which records wait for a shared write. */
class IndexLingerTest {
  private final IndexerFixture fixture = new IndexerFixture(new TestTable().idIndex());

  @Test
  void recordsLingerUnlessTheyFollowAQuietPeriod() {
    fixture.message("first", 100); // Too soon for a pack, which has its own linger.
    fixture.message("second", 100);
    assertThat(fixture.completed).containsExactly("message first");

    fixture.endLingers();
    fixture.clock.advance(Duration.ofSeconds(2));
    fixture.cancel("first");
    fixture.cancel("second");
    assertThat(fixture.completed).endsWith("message second", "cancel first");

    fixture.endLingers();
    assertThat(fixture.completed).endsWith("cancel second");
  }

  @Test
  void theMarkerOfACancelCloseToItsWindowDoesNotLinger() {
    fixture.message("far", 1_800);
    fixture.cancel("far");
    fixture.endLingers();

    fixture.message("soon", 11);
    fixture.cancel("soon");
    fixture.timers.remove().run(); // the linger of the two index entries

    assertThat(fixture.completed).endsWith("message soon", "cancel soon");
  }

  /** The batches of one id run in turn, so every linger would lower its rate. */
  @Test
  void anIdWithABacklogLingersOnlyOnce() {
    for (int i = 0; i < 80; i++) {
      fixture.message("busy", 1_800);
    }
    fixture.endLingers();
    fixture.cancel("busy"); // It needs two batches, for 64 and 16 markers.

    fixture.timers.remove().run();

    assertThat(fixture.completed).endsWith("cancel busy");
  }
}
