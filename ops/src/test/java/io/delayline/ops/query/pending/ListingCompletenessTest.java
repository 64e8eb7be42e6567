package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.model.DelayedMessage;
import io.delayline.model.SourcePartition;
import io.delayline.ops.wiring.PendingWiring;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A listing has a note if, and only if, it can be wrong. */
class ListingCompletenessTest {
  private final PendingFixture site = new PendingFixture();
  private final List<String> listed = new ArrayList<>();

  private static Instant in(long seconds) {
    return NOON.plusSeconds(seconds);
  }

  private List<String> notes(@Nullable Instant from, @Nullable String topic) {
    listed.clear();
    var filter = new PendingFilter(from, in(3_600), topic, null);
    return PendingWiring.query(site.ports()).stream(
            filter, null, 100, false, message -> listed.add(message.id()), _ -> {})
        .notes();
  }

  private List<String> notesOfAll() {
    return notes(Instant.EPOCH, null);
  }

  private void openTransaction() {
    site.committed =
        site.send(in(-20), "delay-id=uncommitted", "delay-for=5m").source().origin().offset();
    site.kafka.openTransactionAt(PendingFixture.DELAY, site.committed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"delete", "compact"})
  void aWithdrawnMessageIsNotOverdue(String policy) {
    site.kafka.configure("orders", "cleanup.policy", policy);
    site.table.editor().cancel(site.parked("cancelled", in(-2_400)));
    site.send(in(-2_500), "delay-id=purged", "delay-for=1m");
    site.table.setPurges(
        List.of(new PurgeRule("p", "orders", in(-2_500), in(-2_500), in(-2_490), in(86_400))));

    assertThat(notesOfAll()).isEmpty();
    assertThat(listed).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"delay, 100000, 0", "delay, 50, 1", "orders, 100000, 0", "orders, 50, 1"})
  void aSizeLimitCountsOnlyIfThePartitionHasReachedIt(String topic, String limit, int notes) {
    var partition = new SourcePartition(topic, 0);
    site.kafka.deleteBefore(partition, PendingFixture.FIRST_OFFSET);
    site.kafka.configure(topic, "retention.bytes", limit);
    site.output("orders", site.send(in(-100), "delay-for=10s"));
    site.send(in(-100), "delay-id=late", "delay-for=20s");

    assertThat(notesOfAll()).hasSize(notes);
  }

  @Test
  void anUncommittedRecordIsNoMessage() {
    openTransaction();

    assertThat(notesOfAll()).isEmpty();
    assertThat(listed).isEmpty();
  }

  @Test
  void aTransactionCountsOnlyIfItMayHideASelectedMessage() {
    openTransaction();
    site.send(in(-10), "delay-id=later", "delay-for=1d");
    assertThat(notesOfAll()).isEmpty();

    site.send(in(-10), "delay-id=hidden", "delay-for=5m");
    assertThat(notes(null, "emails")).isEmpty();
    assertThat(notes(null, "orders")).singleElement().asString().contains("transaction is open");
  }

  @Test
  void aTransactionCountsIfItMayHideARequest() {
    openTransaction();
    site.send(in(-10), "delay-id=a", "delay-replaces=any", "delay-for=1d");

    assertThat(notesOfAll()).singleElement().asString().contains("transaction is open");
  }

  @Test
  void outwaitsAHealthyTransaction() {
    openTransaction();
    site.send(in(-10), "delay-id=hidden", "delay-for=5m");
    var calls = new AtomicInteger();
    site.kafka.beforeEachCall(() -> {
      if (calls.incrementAndGet() == 100) {
        site.kafka.openTransactionAt(PendingFixture.DELAY, Long.MAX_VALUE);
      }
    });

    assertThat(notesOfAll()).isEmpty();
    assertThat(listed).containsExactly("uncommitted", "hidden");
  }

  @Test
  void seesDeliveriesBehindATransactionInTheTarget() {
    site.kafka.openTransactionAt(new SourcePartition("orders", 0), 0);
    site.output("orders", site.parked("delivered", in(-2_400)));

    assertThat(notesOfAll()).isEmpty();
    assertThat(listed).isEmpty();
  }

  @Test
  void namesATargetWhoseMessagesAreOlderThanTheSearch() {
    site.table.journal().put(new JournalEntry.Overdue(in(-50), Map.of("orders", in(-7_200))));

    assertThat(notesOfAll()).singleElement().asString().contains("'orders'", "" + in(-7_200));
    assertThat(notes(null, "orders")).hasSize(1);
    assertThat(notes(null, "emails")).isEmpty();
    assertThat(notes(in(60), "orders")).isEmpty();

    site.clock.advance(Duration.ofMinutes(2));
    assertThat(notesOfAll()).as("once the failures have ended").isEmpty();
  }

  @Test
  void readsTheLagAndNoMore() {
    for (int minute = -240; minute < 0; minute++) {
      DelayedMessage message = site.send(in(60L * minute), "delay-for=1s");
      site.output("orders", message);
    }
    site.send(in(-90), "delay-id=lagged", "delay-for=5m");
    site.send(in(-90), "delay-id=overflowed", "delay-for=50m");
    site.regularSince = in(-2);
    site.table.journal().put(new JournalEntry.Lag(in(-4), in(-95)));

    assertThat(notes(null, null)).isEmpty();

    assertThat(listed).containsExactly("lagged", "overflowed");
    assertThat(site.kafka.recordsRead("delay")).isLessThan(25);
  }

  @Test
  void aHistogramSaysThatItOmitsOccurrencesOrRanOutOfTime() {
    BacklogQuery query = PendingWiring.backlog(site.ports());
    Duration step = Duration.ofMinutes(1);
    assertThat(query.histogram(NOON, in(60), step).hasSeries()).isFalse();

    site.define(NOON, "delay-id=series", "delay-every=1m");
    assertThat(query.histogram(NOON, in(60), step).hasSeries()).isTrue();
    assertThat(query.histogram(NOON, in(60), step, "emails").hasSeries()).isFalse();
    assertThat(query.histogram(NOON, in(60), step, "orders").atLeast()).isFalse();

    site.kafka.readInTime(0);
    assertThat(query.histogram(NOON, in(60), step, "orders").atLeast()).isTrue();
  }
}
