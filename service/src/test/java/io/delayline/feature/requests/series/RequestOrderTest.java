package io.delayline.feature.requests.series;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.ItemKind;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.requests.check.CancelStatusQuery;
import io.delayline.feature.requests.check.CancellationFixture;
import io.delayline.feature.requests.decide.CancelRequest;
import io.delayline.feature.requests.index.IdIndexer;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.index.IndexEntry.EntryKind;
import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.model.ApplicationId;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.BoundedExecutor;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ManualClock;
import io.delayline.runtime.Sleeper;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Applies the records of one series in any order. A history has a letter for each record: A and B
 * are definitions with two schedules, S is a stop, P a replacement by id, m a moved occurrence, k a
 * skipped one and r a retry.
 */
class RequestOrderTest {
  private static final IndexKey KEY = new IndexKey("reports", new ApplicationId("daily"));
  private static final Instant NOW = Instant.parse("2026-03-02T07:00:00Z");
  private static final Instant FIRST = Instant.parse("2026-03-02T09:00:00Z");
  private static final Instant MOVED_FROM = FIRST.plus(Duration.ofDays(60));
  private static final CancelKey MOVED_OCCURRENCE =
      new CancelKey(KEY.topic(), new MessageId(KEY.delayId(), MOVED_FROM));
  private static final Duration RETENTION = Duration.ofDays(7);

  /** A table, and a replica that uses it. */
  private static final class Replica {
    final ManualClock clock = new ManualClock(NOW);
    final TestTable table = new TestTable();
    final CancellationFixture cancels =
        new CancellationFixture(
            clock,
            new ClockSkewMonitor(clock, clock::nanos, Duration.ofSeconds(2)),
            Runnable::run,
            new SimpleMeterRegistry());
    final IdIndexer indexer =
        new IdIndexer(
            table.idIndex(),
            cancels.service.handler(),
            Redefinition.rules(
                table.idIndex(),
                (_, _) -> false,
                cancels.service.handler().decider(),
                clock,
                RETENTION),
            clock,
            RETENTION,
            new BoundedExecutor(Runnable::run, Integer.MAX_VALUE),
            Runnable::run,
            new SimpleMeterRegistry());

    void apply(IndexEntry entry) {
      List<SendOutcome> outcomes = new ArrayList<>();
      if (entry.equals(IndexEntry.skip(MOVED_OCCURRENCE, entry.position()))) {
        assertThat(
                cancels
                    .service
                    .handler()
                    .decider()
                    .cancel(
                        new CancelRequest(MOVED_OCCURRENCE, entry.position(), Optional.empty())))
            .isPresent();
      }
      indexer.submit(indexer.newOperation(entry, () -> {}), () -> true, outcomes::add);
      assertThat(outcomes).containsExactly(SendOutcome.ACKNOWLEDGED);
      if (entry.movedFrom().isPresent() && entry.scheduled().isPresent()) {
        var move = new CancelRequest(MOVED_OCCURRENCE, entry.position(), entry.scheduled());
        cancels.service.handler().handle(move, () -> true, _ -> {}, () -> {});
      }
    }

    void store(IndexEntry entry) {
      table.idIndex().put(entry, NOW.plus(RETENTION));
    }

    boolean isCancelled(IndexEntry message) {
      var subject = new CancelKey(KEY.topic(), message.scheduled().orElseThrow());
      return newQuery().isCancelled(subject, message.position(), false);
    }

    boolean skipsTheMovedOccurrence(IndexEntry definition) {
      return new IndexedMessage(MOVED_OCCURRENCE, definition.position(), true)
          .isCancelled(newQuery());
    }

    private CancelStatusQuery newQuery() {
      return new CancelStatusQuery(cancels.table.markers(), Sleeper::real);
    }
  }

  @Test
  void aMovedOccurrenceSurvivesUnchangedDefinitionsInAnyOrder() {
    List<IndexEntry> history = history("AmAA");
    for (int seed = 0; seed < 100; seed++) {
      var replica = new Replica();
      shuffled(history, seed).forEach(replica::apply);

      assertThat(replica.isCancelled(history.get(1))).as("seed %d", seed).isFalse();
      assertThat(history.subList(2, 4)).allMatch(replica::skipsTheMovedOccurrence);
    }
  }

  @Test
  void aSkipSurvivesUnchangedDefinitionsInAnyOrder() {
    List<IndexEntry> history = history("AkAA");
    for (int seed = 0; seed < 100; seed++) {
      var replica = new Replica();
      shuffled(history, seed).forEach(replica::apply);

      assertThat(history.subList(2, 4)).allMatch(replica::skipsTheMovedOccurrence);
    }
  }

  /** Replicas of 0.8.0 compare the schedules of entries, and sweep by that of the list item. */
  @Test
  void anInheritedPhaseIsStoredOnceAndListedAsAStart() {
    var replica = new Replica();
    IndexEntry first = hourly(0);
    IndexEntry second = hourly(1);
    replica.apply(first);
    replica.apply(second);
    replica.table.editor().expire(ItemKind.INDEX, NOW.plus(Duration.ofDays(30)));
    replica.apply(second);

    assertThat(replica.table.idIndex().state(second).map(SeriesState::definition))
        .contains(second.withScheduled(first.scheduled()));
    assertThat(replica.table.idIndex().list(Optional.empty(), Optional.empty(), 9))
        .singleElement()
        .extracting(IndexEntry::schedule)
        .isEqualTo(Map.of("delay-every", "1h", "delay-until", "" + first.due().toEpochMilli()));
  }

  @Test
  void anIntervalStartsAnewAfterAStopThatIsNotWrittenYet() {
    var replica = new Replica();
    replica.apply(hourly(0));
    var _ = replica.indexer.newOperation(entry('S', 1, 60_000, 1), () -> {});
    replica.apply(hourly(2));

    assertThat(replica.table.idIndex().state(hourly(2)).map(SeriesState::definition))
        .contains(hourly(2));
  }

  private static IndexEntry hourly(int minute) {
    Instant written = NOW.plusSeconds(60L * minute);
    return new IndexEntry(
        KEY,
        EntryKind.REQUEST,
        new RecordPosition(written, new RecordOrigin("delay", 0, minute)),
        Optional.of(new MessageId(KEY.delayId(), written.plusSeconds(3_600))),
        Optional.empty(),
        Map.of("delay-every", "1h"));
  }

  @Test
  void aChangeCancelsEveryEarlierMessageInAnyOrder() {
    for (int seed = 0; seed < 1_000; seed++) {
      String letters = randomLetters(seed);
      List<IndexEntry> history = history(letters);
      var replica = new Replica();
      shuffled(history, seed).forEach(replica::apply);

      assertThat(cancelledIn(history, replica))
          .as("%s, seed %d", letters, seed)
          .containsAll(expectedCancels(letters));
    }
  }

  /** An unread request can hide that a definition is unchanged, so this needs all entries. */
  @Test
  void storedEntriesGiveOneResultInAnyOrderAndWhenRepeated() {
    for (int seed = 0; seed < 500; seed++) {
      String letters = randomLetters(seed);
      List<IndexEntry> history = history(letters);
      var replica = new Replica();
      history.forEach(replica::store);
      for (int round = 0; round < 2; round++) {
        shuffled(history, seed + round).forEach(replica::apply);

        assertThat(cancelledIn(history, replica))
            .as("%s, seed %d", letters, seed)
            .isEqualTo(expectedCancels(letters));
      }
    }
  }

  /** A replica of 0.2.0 stores the entries of the requests in lower case, and stops nothing. */
  @ParameterizedTest
  @ValueSource(strings = {"ArAsS", "ArAsssssS", "ArApS", "ArApP", "ArAsB"})
  void aRequestStopsASeriesThatAnOlderReleaseHasLeftRunning(String letters) {
    List<IndexEntry> history = history(letters.replace('s', 'S').replace('p', 'P'));
    var replica = new Replica();
    history.subList(0, 3).forEach(replica::apply);
    history.subList(3, history.size() - 1).forEach(replica::store);
    replica.apply(history.getLast());

    assertThat(replica.table.idIndex().state(history.get(2)).map(SeriesState::endsAt))
        .contains(history.getLast().position().timestamp());
    assertThat(replica.isCancelled(history.get(1))).isTrue();
    assertThat(replica.cancels.topic.events())
        .filteredOn(event -> event.kind() == LifecycleEvent.EventType.STOPPED)
        .map(event -> event.properties().get(LifecycleEvent.ORIGIN))
        .containsExactly("delay-0-0", "delay-2-2");
  }

  @Test
  void aMoveOutlivesTheEntryOfItsDefinitionUntilAStop() {
    List<IndexEntry> history = history("AmrAAS");
    var replica = new Replica();
    history.subList(0, 4).forEach(replica::apply);
    replica.table.editor().expire(ItemKind.INDEX, NOW.plus(Duration.ofDays(30)));
    assertThat(replica.table.idIndex().state(history.getFirst())).isEmpty();

    replica.apply(history.get(4));
    assertThat(replica.skipsTheMovedOccurrence(history.get(4))).isTrue();
    assertThat(cancelledIn(history, replica)).isEmpty();

    replica.apply(history.get(5));
    assertThat(cancelledIn(history, replica)).containsExactly(1, 2);
  }

  /** A retry would delay the first occurrence of the definition. */
  @Test
  void aDefinitionSkipsAnOccurrenceAtTheStartOfItsCancelWindowWithoutARetry() {
    List<IndexEntry> history = history("AmA");
    var replica = new Replica();
    history.subList(0, 2).forEach(replica::apply);
    replica.clock.advance(Duration.between(NOW, MOVED_FROM.minus(CancellationFixture.WINDOW)));

    replica.apply(history.get(2));

    assertThat(replica.skipsTheMovedOccurrence(history.get(2))).isTrue();
  }

  /** The definition writes its marker before the move is refused, and replicas ignore it. */
  @Test
  void anOccurrenceIsNotReportedAsSkippedIfItsMoveWasTooLate() {
    List<IndexEntry> history = history("AmA");
    var replica = new Replica();
    replica.apply(history.getFirst());
    replica.clock.advance(Duration.between(NOW, MOVED_FROM.minus(CancellationFixture.WINDOW)));

    history.subList(1, 3).forEach(replica::apply);

    assertThat(replica.cancels.table.contents().markers())
        .containsKey(CancelMarker.forSingleMessage(MOVED_OCCURRENCE, history.get(2).position()));
    assertThat(replica.skipsTheMovedOccurrence(history.get(2))).isFalse();
  }

  @Test
  void aCancelledMoveSkipsNothingAfterItsStopHasExpired() {
    List<IndexEntry> history = history("AmSAA");
    var replica = new Replica();
    history.subList(0, 4).forEach(replica::apply);
    replica.table.editor().expire(ItemKind.INDEX, NOW.plus(Duration.ofDays(8)));
    replica.apply(history.get(4));

    assertThat(history.subList(3, 5)).noneMatch(replica::skipsTheMovedOccurrence);
  }

  @Test
  void offsetsOrderMessagesAndRequestsWhateverTheClocksSay() {
    for (int seed = 0; seed < 500; seed++) {
      String letters = randomLetters(seed).replace('A', 'r').replace('B', 'P');
      List<IndexEntry> history = skewed(letters, seed);
      Replica replica = withLogSince(Instant.EPOCH);
      shuffled(history, seed).forEach(replica::apply);

      assertOnlyTheLastRequestStands(letters, history, replica);
    }
  }

  @Test
  void onlyTheLastDefinitionRunsWhateverTheClocksSay() {
    for (int seed = 0; seed < 500; seed++) {
      String letters = randomLetters(seed);
      List<IndexEntry> history = skewed(letters, seed);
      Replica replica = withLogSince(Instant.EPOCH);
      (seed % 2 == 0 ? history : shuffled(history, seed)).forEach(replica::apply);

      List<IndexEntry> requests =
          history.stream().filter(entry -> entry.kind() == EntryKind.REQUEST).toList();
      for (IndexEntry definition : requests.stream().filter(IndexEntry::isSeries).toList()) {
        assertThat(replica.table.idIndex().state(definition).map(SeriesState::hasEnded))
            .as("%s, seed %d", letters, seed)
            .contains(!definition.equals(requests.getLast()));
      }
      assertThat(cancelledIn(history, replica)).containsAll(expectedCancels(letters));
    }
  }

  /** The id has more requests, and more messages, than a lookup orders. */
  @Test
  void offsetsOrderTheEndOfALongHistory() {
    String letters = "rP".repeat(560) + "r".repeat(300) + "Pr";
    var random = new Random(1);
    List<IndexEntry> history =
        IntStream.range(0, letters.length())
            .mapToObj(
                i -> entry(letters.charAt(i), i, -60_000 + 11L * i + 500 * random.nextInt(2), i))
            .toList();
    Replica replica = withLogSince(Instant.EPOCH);
    history.subList(0, 1_060).forEach(replica::store);
    history.subList(1_060, history.size()).forEach(replica::apply);

    assertThat(history.subList(1_060, history.size() - 2)).allMatch(replica::isCancelled);
    assertThat(history.subList(history.size() - 2, history.size())).noneMatch(replica::isCancelled);
  }

  @Test
  void timestampsOrderTheRecordsOfARecreatedTopic() {
    List<IndexEntry> history =
        List.of(
            entry('r', 0, -9_000, 900),
            entry('P', 1, -8_000, 901),
            entry('S', 2, -2_000, 0),
            entry('r', 3, -1_000, 1));
    for (int seed = 0; seed < 24; seed++) {
      Replica replica = withLogSince(NOW.minusSeconds(5));
      shuffled(history, seed).forEach(replica::apply);

      assertOnlyTheLastRequestStands("rPSr", history, replica);
    }
  }

  @Test
  void aMirrorThatRepeatsRecordsChangesNothing() {
    String letters = "rPrSr";
    Replica replica = withLogSince(Instant.EPOCH);
    List<IndexEntry> history =
        IntStream.range(0, 10)
            .mapToObj(i -> entry(letters.charAt(i % 5), i % 5, i % 5, i))
            .toList();
    history.subList(0, 9).forEach(replica::apply);

    assertOnlyTheLastRequestStands(letters, history.subList(0, 5), replica);
    assertThat(history.subList(5, 8)).allMatch(replica::isCancelled);
  }

  private static void assertOnlyTheLastRequestStands(
      String letters, List<IndexEntry> history, Replica replica) {
    int last = Math.max(letters.lastIndexOf('S'), letters.lastIndexOf('P'));
    for (int i = 0; i < letters.length(); i++) {
      if (letters.charAt(i) != 'S') {
        assertThat(replica.isCancelled(history.get(i)))
            .as("record %d of %s: %s", i, letters, history)
            .isEqualTo(i < last);
      }
    }
  }

  private static Replica withLogSince(Instant since) {
    var replica = new Replica();
    replica.cancels.table.markers().putTopicLog(new DelayTopicLog("delay", "log", since));
    return replica;
  }

  /** Returns a history in one partition, from producers whose clocks are wrong by up to an hour. */
  private static List<IndexEntry> skewed(String letters, int seed) {
    List<Long> skews = List.of(0L, 150L, -150L, 5_050L, -5_050L, 3_000_000L, -3_600_000L);
    var random = new Random(seed);
    return IntStream.range(0, letters.length())
        .mapToObj(
            i -> entry(letters.charAt(i), i, 101L * i + skews.get(random.nextInt(skews.size())), i))
        .toList();
  }

  private static String randomLetters(int seed) {
    var random = new Random(seed);
    var letters = new StringBuilder();
    random.ints(9, 0, 9).forEach(i -> letters.append("AAAABSrrr".charAt(i)));
    return letters.toString();
  }

  /** A retry is cancelled unless the request before it and all later ones are one definition. */
  private static List<Integer> expectedCancels(String letters) {
    return IntStream.range(0, letters.length())
        .filter(i -> letters.charAt(i) == 'r')
        .filter(i -> {
          String before = "S" + letters.substring(0, i).replace("r", "");
          String after = letters.substring(i).replace("r", "");
          return !after.isEmpty() && !(before.charAt(before.length() - 1) + after).matches("A+|B+");
        })
        .boxed()
        .toList();
  }

  private static List<Integer> cancelledIn(List<IndexEntry> history, Replica replica) {
    return IntStream.range(0, history.size())
        .filter(i -> history.get(i).kind() == EntryKind.MESSAGE)
        .filter(i -> replica.isCancelled(history.get(i)))
        .boxed()
        .toList();
  }

  private static List<IndexEntry> shuffled(List<IndexEntry> history, int seed) {
    List<IndexEntry> copy = new ArrayList<>(history);
    Collections.shuffle(copy, new Random(31L * seed));
    return copy;
  }

  private static List<IndexEntry> history(String letters) {
    return IntStream.range(0, letters.length()).mapToObj(i -> entry(letters.charAt(i), i)).toList();
  }

  private static IndexEntry entry(char letter, int number) {
    var position =
        new RecordPosition(
            NOW.minusSeconds(100 - 3L * number), new RecordOrigin("delay", number % 4, number));
    return entry(letter, number, position);
  }

  private static IndexEntry entry(char letter, int number, long millis, long offset) {
    var origin = new RecordOrigin("delay", 0, offset);
    return entry(letter, number, new RecordPosition(NOW.plusMillis(millis), origin));
  }

  private static IndexEntry entry(char letter, int number, RecordPosition position) {
    var soon = Optional.of(new MessageId(KEY.delayId(), FIRST.plusSeconds(1 + number)));
    return switch (letter) {
      case 'S' -> new IndexEntry(KEY, EntryKind.REQUEST, position, Optional.empty());
      case 'P' -> new IndexEntry(KEY, EntryKind.REQUEST, position, soon);
      case 'm' ->
          new IndexEntry(KEY, EntryKind.MESSAGE, position, soon)
              .withMovedFrom(Optional.of(MOVED_FROM));
      case 'k' -> IndexEntry.skip(MOVED_OCCURRENCE, position);
      case 'r' ->
          new IndexEntry(
              KEY,
              EntryKind.MESSAGE,
              position,
              Optional.of(new MessageId(KEY.delayId() + "#1", MOVED_FROM.plusSeconds(number))));
      default ->
          new IndexEntry(
              KEY,
              EntryKind.REQUEST,
              position,
              Optional.of(new MessageId(KEY.delayId(), FIRST)),
              Optional.empty(),
              Map.of("delay-cron", letter == 'A' ? "0 9 * * *" : "0 9,21 * * *"));
    };
  }
}
