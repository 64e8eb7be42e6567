package io.delayline.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairQueueTest {
  private final FairQueue<String> queue = new FairQueue<>();

  private void add(String owner, int items, long firstDeadline) {
    add(owner, items, firstDeadline, Instant.EPOCH);
  }

  private void add(String owner, int items, long firstDeadline, Instant written) {
    IntStream.range(0, items)
        .forEach(
            i -> queue.add(owner + i, Map.of(owner, Instant.ofEpochSecond(firstDeadline + i))));
    IntStream.range(0, items).forEach(_ -> queue.addBacklog(owner, written));
  }

  private List<String> take(int items) {
    return Stream.generate(queue::poll).limit(items).filter(Objects::nonNull).toList();
  }

  @Test
  void anOwnersOldDeadlinesDelayNoOtherOwner() {
    add("bulk", 100, 0);
    add("shop", 1, 1_000);

    assertThat(take(3)).containsExactly("bulk0", "shop0", "bulk1");
  }

  @Test
  void theSmallestBacklogGetsHalfOfTheTurnsBesideManyOwners() {
    IntStream.range(0, 20).forEach(i -> add("bulk" + i + "-", 100, 0));
    add("shop", 20, 1_000);

    List<String> taken = take(40);

    assertThat(taken).filteredOn(item -> item.startsWith("shop")).hasSize(20);
    assertThat(taken).filteredOn(item -> item.endsWith("-0")).hasSize(20);
  }

  /** A new owner of a partition finds the rest of a bulk, and the last seconds of other work. */
  @Test
  void theOldRestOfABulkDoesNotOutrankALargerBacklogThatIsRecent() {
    IntStream.range(0, 40).forEach(i -> add("bulk" + i + "-", 20 + i, 0));
    add("shop", 70, 0, Instant.ofEpochSecond(20));

    assertThat(take(40)).filteredOn(item -> item.startsWith("shop")).hasSize(20);
  }

  @Test
  void aRecentFloodDoesNotOutrankASmallBacklogThatIsOlder() {
    IntStream.range(0, 20).forEach(i -> add("flood" + i + "-", 400, 0, Instant.ofEpochSecond(20)));
    add("shop", 20, 0);

    assertThat(take(40)).filteredOn(item -> item.startsWith("shop")).hasSize(20);
  }

  @Test
  void aBacklogThatIsAlmostDoneDoesNotOutrankASmallOne() {
    add("other", 100, 0);
    add("bulk", 30, 0);
    IntStream.range(0, 28).forEach(_ -> queue.removeBacklog("bulk"));
    add("shop", 5, 1_000);

    assertThat(take(2)).containsExactly("other0", "shop0");
  }

  @Test
  void anOwnerWithFastItemsGetsAsMuchTimeAsOneWithSlowItems() {
    IntStream.range(0, 5).forEach(i -> add("slow" + i + "-", 100, 0));
    add("fast", 200, 0);

    List<String> taken = new ArrayList<>();
    while (taken.size() < 110) {
      taken.add(queue.poll());
      queue.finish(taken.getLast(), taken.getLast().startsWith("fast") ? 10 : 500);
    }

    assertThat(taken).filteredOn(item -> item.startsWith("fast")).hasSize(50);
  }

  @Test
  void anIdleOwnerSavesUpNoTime() {
    add("smallest", 90, 0);
    add("busy", 100, 0);
    take(20).forEach(item -> queue.finish(item, 500));
    take(2).forEach(item -> queue.finish(item, 500));
    add("late", 100, 0);

    List<String> taken = new ArrayList<>();
    while (taken.size() < 20) {
      taken.add(queue.poll());
      queue.finish(taken.getLast(), 500);
    }

    assertThat(taken).filteredOn(item -> item.startsWith("busy")).hasSizeBetween(4, 5);
  }

  @Test
  void aSharedItemLeavesOnceInTheFirstTurnOfAnyOwner() {
    add("bulk", 3, 0);
    queue.add("shared", Map.of("bulk", Instant.MAX, "shop", Instant.MAX));

    assertThat(take(9)).containsExactly("bulk0", "shared", "bulk1", "bulk2");
    assertThat(queue.isEmpty()).isTrue();
  }
}
