package io.delayline.feature.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry.Lag;
import io.delayline.feature.journal.JournalEntry.Overflow;
import io.delayline.feature.journal.JournalEntry.PurgesRestored;
import io.delayline.feature.journal.JournalEntry.QueueSettings;
import io.delayline.feature.journal.JournalEntry.Regrouped;
import io.delayline.feature.journal.JournalEntry.SavedOffsets;
import io.delayline.feature.journal.JournalEntry.Settings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What every {@link JournalStore} does. */
public abstract class JournalStoreContract {
  /** So far ahead that TTL deletes no item. */
  protected static final Instant AT = Instant.parse("2100-01-01T12:00:00.250Z");

  /** An entry of each form. Those of one kind are in the order of their times. */
  protected static final List<JournalEntry> ENTRIES =
      List.of(
          new Settings(AT, Map.of(), true),
          new Settings(
              AT.plusSeconds(1),
              Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_RETRY_SLOW", "5s,7m; jitter=20%"),
              false),
          new Lag(AT, AT.minusSeconds(3_600)),
          new Overflow(AT),
          new Regrouped(
              AT, Set.of("00112233445566778899aabbccddeeff", "ffeeddccbbaa99887766554433221100")),
          new PurgesRestored(AT),
          new JournalEntry.CopyAdopted(AT, AT.minusSeconds(3_600)),
          new JournalEntry.CheckpointCreated(AT),
          new JournalEntry.QueueLost(AT),
          new QueueSettings(
              AT,
              "delay",
              Map.of("KmsMasterKeyId", "alias/delay", "MaximumMessageSize", "1048576")));

  /** Like {@link #ENTRIES}, for the kinds that say whose table it is. */
  protected static final List<JournalEntry> INSTALLATION_ENTRIES =
      List.of(
          new JournalEntry.Owner(AT, "blue", "delayline", false),
          new JournalEntry.Owner(AT.plusSeconds(1), "green", "delayline", true),
          new JournalEntry.GroupOffsets(AT, "blue/topic", Optional.empty()),
          new JournalEntry.GroupOffsets(AT.plusSeconds(1), "blue/topic", Optional.of(AT)),
          new JournalEntry.RemovalAccepted(AT, "bucket:tier"));

  /** Like {@link #ENTRIES}, for the kinds that outlive the offsets, the table or a queue. */
  protected static final List<JournalEntry> RESUMPTION_ENTRIES =
      List.of(
          new SavedOffsets(
              AT,
              "blue/topic",
              Map.of(
                  0,
                  new SavedOffsets.Commit(42, "regular-v1:0 blue/topic"),
                  11,
                  new SavedOffsets.Commit(0, ""))),
          new JournalEntry.Creation(AT, "table", AT.minusSeconds(3_600)),
          new JournalEntry.Creation(AT.plusSeconds(1), "queue:delay", AT.minusSeconds(60)));

  /** Returns the same, initially empty store throughout a test. */
  protected abstract JournalStore store();

  protected static List<JournalEntry> readAll(JournalStore store) {
    return Stream.of(ENTRIES, INSTALLATION_ENTRIES, RESUMPTION_ENTRIES)
        .flatMap(List::stream)
        .map(JournalEntry::getClass)
        .distinct()
        .<JournalEntry>flatMap(kind -> store.read(kind, Instant.EPOCH).stream())
        .toList();
  }

  @Test
  void returnsTheEntriesOfAnInstallation() {
    INSTALLATION_ENTRIES.reversed().forEach(store()::put);

    assertThat(readAll(store())).isEqualTo(INSTALLATION_ENTRIES);
  }

  @Test
  void keepsOnlyTheLastOffsetsThatWereSavedForEachLog() {
    var other = new SavedOffsets(AT, "blue/other", Map.of(0, new SavedOffsets.Commit(1, "")));
    store().put(other);
    store().put(new SavedOffsets(AT.plusSeconds(1), "blue/topic", other.partitions()));

    RESUMPTION_ENTRIES.forEach(store()::put);

    assertThat(readAll(store())).containsAll(RESUMPTION_ENTRIES).contains(other).hasSize(4);
  }

  @Test
  void returnsEachEntryOnceAlthoughItsWriteIsRepeated() {
    assertThat(readAll(store())).isEmpty();

    ENTRIES.forEach(store()::put);
    ENTRIES.forEach(store()::put);

    assertThat(readAll(store())).isEqualTo(ENTRIES);
  }

  @Test
  void readsFromATimeOnOldestFirst() {
    IntStream.of(1, -1, 0).forEach(millis -> store().put(new Overflow(AT.plusMillis(millis))));

    assertThat(store().read(Overflow.class, AT))
        .containsExactly(new Overflow(AT), new Overflow(AT.plusMillis(1)));
    assertThat(store().read(Overflow.class, Instant.MIN)).hasSize(3);
  }

  @Test
  void keepsDifferentEntriesOfOneMillisecond() {
    List<JournalEntry> entries =
        List.of(
            new Settings(AT, Map.of(), true),
            new Settings(AT, Map.of(), false),
            new Settings(AT, Map.of("DELAYLINE_S3_BUCKET", ""), false),
            new Lag(AT, AT.minusSeconds(100)),
            new Lag(AT, AT.minusSeconds(200)),
            new QueueSettings(AT, "delay", Map.of()),
            new QueueSettings(AT, "burst", Map.of()),
            new Regrouped(AT, Set.of("a")),
            new Regrouped(AT, Set.of("b")));

    entries.forEach(store()::put);

    assertThat(readAll(store())).containsExactlyInAnyOrderElementsOf(entries);
  }

  @Test
  void storesTheChecksumsOfAFullSqsMessage() {
    Set<String> checksums =
        IntStream.range(0, 1_000).mapToObj("%032x"::formatted).collect(Collectors.toSet());

    store().put(new Regrouped(AT, checksums));

    assertThat(store().read(Regrouped.class, AT)).containsExactly(new Regrouped(AT, checksums));
  }
}
