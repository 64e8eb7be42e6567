package io.delayline.ops.fact.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.config.Config;
import io.delayline.config.Config.CancelMode;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.relay.headers.DecodedRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class SettingsTimelineTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant CHANGE = NOON.plusSeconds(3_600);

  private final CommandSettings own = CommandSettings.of(Map.of());

  @Test
  void aRequestWaitsWhileCancellationIsTurningOn() {
    assertThat(modeAfter(Deadline.UNLIMITED, CancelMode.TURNING_ON, CancelMode.ON))
        .isEqualTo(CancelMode.ON);
  }

  @Test
  void aLongDeploymentIsStillTurningCancellationOnAfterTheWait() {
    assertThat(modeAfter(Duration.ZERO, CancelMode.TURNING_ON, CancelMode.ON))
        .isEqualTo(CancelMode.TURNING_ON);
  }

  @Test
  void aRequestDoesNotWaitIfCancellationIsOff() {
    assertThat(modeAfter(Deadline.UNLIMITED, CancelMode.OBEY, CancelMode.ON))
        .isEqualTo(CancelMode.OBEY);
  }

  @Test
  void aShellWithoutTheVariablesSeesTheOffThatTheReplicasHave() {
    var on = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    var off = Map.of("DELAYLINE_CANCEL", "obey", "DELAYLINE_ID_INDEX", "off");

    Config config = changing(on, off).config();

    assertThat(config.cancellation().mode()).isEqualTo(CancelMode.OBEY);
    assertThat(config.cancellation().idIndex().isEmpty()).isTrue();
  }

  @Test
  void decodesARecordByTheSettingsOfItsTime() {
    SettingsTimeline settings = changing(level("10s"), level("20s"));

    assertThat(List.of(NOON.minusSeconds(1), CHANGE.minusMillis(1), CHANGE))
        .map(written -> delayOf(settings.decode(record(written))))
        .containsExactly(10L, 10L, 20L);
  }

  @Test
  void decodesByTheOwnSettingsIfTheJournalIsEmpty() {
    var settings =
        SettingsTimeline.of(List.of(), CommandSettings.of(level("30s")), Set.of("delay"));

    assertThat(delayOf(settings.decode(record(NOON)))).isEqualTo(30);
    assertThat(settings.warning()).isPresent();
  }

  @Test
  void anAcceptedRecordMayHaveBeenReadWithTheLatestSettings() {
    SettingsTimeline settings =
        changing(Map.of("DELAYLINE_TARGETS_ALLOWED", "other"), level("20s"));

    assertThat(settings.decode(record(NOON))).isInstanceOf(DecodedRecord.Rejected.class);
    assertThat(delayOf(settings.decodeAccepted(record(NOON)))).isEqualTo(20);
  }

  @Test
  void anAcceptedRecordKeepsTheDueTimeOfItsOwnSettings() {
    SettingsTimeline settings = changing(level("10s"), level("20s"));

    assertThat(delayOf(settings.decodeAccepted(record(NOON)))).isEqualTo(10);
  }

  @Test
  void bothSettingsMayHaveReadARecordDuringALagOrARollout() {
    JournalStore journal = new TestTable().journal();
    entries(level("10s"), level("20s")).forEach(journal::put);
    journal.put(new JournalEntry.Lag(CHANGE.plusSeconds(5), CHANGE.minusSeconds(600)));
    var settings =
        SettingsTimeline.forRecovery(
            SettingsJournal.merge(Optional.of(journal), Optional.empty(), CHANGE),
            Map.of(),
            values -> CommandSettings.of(values).config());

    assertThat(List.of(-601, -600, 299, 300))
        .map(seconds -> delays(settings, CHANGE.plusSeconds(seconds)))
        .containsExactly(List.of(10L), List.of(10L, 20L), List.of(10L, 20L), List.of(20L));
  }

  private static List<Long> delays(SettingsTimeline settings, Instant written) {
    return settings
        .decodersOf(written)
        .map(decoder -> delayOf(decoder.decode(record(written), written)))
        .toList();
  }

  private static Map<String, String> level(String delay) {
    return Map.of("DELAYLINE_LEVELS", delay);
  }

  private static SourceRecord record(Instant written) {
    var headers = List.of(Header.of("delay-topic", "orders"), Header.of("delay-level", "1"));
    return new SourceRecord(new RecordOrigin("delay", 0, 0), written, null, null, headers);
  }

  private static long delayOf(DecodedRecord decoded) {
    DelayedMessage message = decoded.messageToDeliver().orElseThrow();
    return Duration.between(message.source().timestamp(), message.due()).toSeconds();
  }

  private static List<JournalEntry.Settings> entries(
      Map<String, String> before, Map<String, String> after) {
    return List.of(
        new JournalEntry.Settings(NOON, before, true),
        new JournalEntry.Settings(CHANGE, after, false));
  }

  private SettingsTimeline changing(Map<String, String> before, Map<String, String> after) {
    return timeline(entries(before, after));
  }

  private SettingsTimeline timeline(List<JournalEntry.Settings> entries) {
    return SettingsTimeline.of(entries, own, own.config().topics().delayTopics());
  }

  /** Each reading finds the entry of a replica that has gone on to the next of these modes. */
  private CancelMode modeAfter(Duration limit, CancelMode... readings) {
    Deque<Config> replicas = new ArrayDeque<>();
    for (CancelMode mode : readings) {
      Config before = replicas.isEmpty() ? own.config() : replicas.getLast();
      replicas.add(before.withCancellation(mode, before));
    }
    Supplier<SettingsTimeline> read =
        () ->
            timeline(
                List.of(new JournalEntry.Settings(NOON, replicas.remove().recordedValues(), true)));
    return SettingsTimeline.forRequests(read, Deadline.after(limit), Duration.ZERO)
        .config()
        .cancellation()
        .mode();
  }
}
