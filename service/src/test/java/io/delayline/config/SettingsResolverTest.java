package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.CapturedLog;
import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.ReplicaFixture;
import io.delayline.feature.journal.JournalEntry.Settings;
import io.delayline.feature.journal.JournalRecoveryLog;
import io.delayline.feature.requests.marker.Lane;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsResolverTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final InstantSource WALL = InstantSource.fixed(NOON);

  private final TestTable table = new TestTable();
  private final SettingsResolver resolver =
      new SettingsResolver(table.journal(), table.checkpoints(), table.markers());

  private static Map<String, String> parse(String prefix, String settings) {
    return Arrays.stream(settings.split(" "))
        .filter(setting -> setting.contains("="))
        .map(setting -> setting.split("="))
        .collect(Collectors.toMap(pair -> prefix + pair[0], pair -> pair[1]));
  }

  private static Config config(String settings) {
    return ReplicaFixture.config(parse("", settings));
  }

  /** Returns the mode and the id index of a replica that starts with these settings. */
  private String start(String settings) {
    Config effective = resolver.resolveAndRecord(config(settings), WALL);
    String index = effective.recordedValues().get("DELAYLINE_ID_INDEX");
    assertThat(effective.cancellation().idIndex())
        .isEqualTo(config("ID_INDEX=" + index).cancellation().idIndex());
    return effective.cancellation().mode() + " " + index;
  }

  private void createFrontier() {
    table.checkpoints().createFrontier(new Frontier(NOON.getEpochSecond(), 4));
  }

  /** Records entries as 0.8.0 did, with only the values that were set. */
  private void ranWith(String... entries) {
    createFrontier();
    for (int i = 0; i < entries.length; i++) {
      Instant at = NOON.minusSeconds(entries.length - i);
      table.journal().put(new Settings(at, parse("DELAYLINE_", entries[i]), i == 0));
    }
  }

  private List<Settings> entries() {
    return table.journal().read(Settings.class, Instant.EPOCH);
  }

  @ParameterizedTest
  @CsvSource({
    "-, ON on",
    "CANCEL=packed, ON on",
    "CANCEL=off, OFF off",
    "CANCEL=obey, OBEY off",
    "ID_INDEX=off, ON off",
    "ID_INDEX=orders.*, ON orders.*",
    "CANCEL=off ID_INDEX=on, OFF on"
  })
  void aNewTableKeepsTheValuesOfItsFirstStart(String settings, String effective) {
    assertThat(start(settings)).isEqualTo(effective);
    assertThat(start("-")).as("before the first checkpoint").isEqualTo(effective);
    createFrontier();
    assertThat(start("-")).isEqualTo(effective);

    assertThat(entries()).singleElement().matches(Settings::isNewTable);
  }

  @ParameterizedTest
  @CsvSource({
    "-, -, OFF off",
    "-, CANCEL=off, OFF off",
    "-, ID_INDEX=on, OFF on",
    "-, CANCEL=on, TURNING_ON off",
    "-;CANCEL=obey, CANCEL=on, TURNING_ON off",
    "-;CANCEL=obey, -, OBEY off",
    "CANCEL=on, -, ON off",
    "CANCEL=packed ID_INDEX=orders, -, ON orders",
    "CANCEL=on ID_INDEX=on, CANCEL=off, OBEY on",
    "CANCEL=on ID_INDEX=on, ID_INDEX=off, ON off",
    "CANCEL=on;CANCEL=obey, CANCEL=on, ON off",
    "CANCEL=on ID_INDEX=on;-, -, OBEY off",
    "CANCEL=on;CANCEL=off, CANCEL=on, TURNING_ON off",
    "CANCEL=on CLEANUP=of-a-later-release, -, ON off"
  })
  void followsTheJournalOfAnExistingTable(String history, String settings, String effective) {
    ranWith(history.split(";"));

    assertThat(start(settings)).isEqualTo(effective);
    assertThat(start(settings)).as("after a restart").isEqualTo(effective);
  }

  @ParameterizedTest
  @CsvSource({
    "-;ID_INDEX=off, ON on",
    "-;ID_INDEX=off;ID_INDEX=off LEVELS=1m;ID_INDEX=off, ON on",
    "ID_INDEX=orders.*;ID_INDEX=off, ON orders.*",
    "-;ID_INDEX=orders;ID_INDEX=off, ON orders",
    "ID_INDEX=off;ID_INDEX=on;ID_INDEX=off, ON on",
    "-;CANCEL=off, ON on",
    "-;CANCEL=obey, ON on",
    "ID_INDEX=orders;CANCEL=off ID_INDEX=off;CANCEL=obey, ON orders",
    "CANCEL=off;CANCEL=obey, OBEY off",
    "CANCEL=off;ID_INDEX=off, OFF off"
  })
  void removingOffRestoresTheValueBeforeIt(String starts, String effective) {
    for (String settings : starts.split(";")) {
      start(settings);
      createFrontier();
    }

    assertThat(start("-")).isEqualTo(effective);
    int recorded = entries().size();
    assertThat(start("-")).as("after a restart").isEqualTo(effective);
    assertThat(entries()).hasSize(recorded);
  }

  /** 0.9.0 recorded both values in every entry. For 0.8.0, an absent value was off. */
  @ParameterizedTest
  @CsvSource({
    "CANCEL=on ID_INDEX=on;CANCEL=on ID_INDEX=off, ON on",
    "CANCEL=on ID_INDEX=orders;CANCEL=obey ID_INDEX=off, ON orders",
    "CANCEL=packed ID_INDEX=on;CANCEL=off ID_INDEX=off, TURNING_ON on",
    "CANCEL=on;CANCEL=on ID_INDEX=off, ON off",
    "-;CANCEL=off ID_INDEX=off, OFF off",
    "CANCEL=on ID_INDEX=on;-;CANCEL=obey ID_INDEX=off, OBEY off"
  })
  void removingAnOffThatAnEarlierReleaseHasRecordedRestoresTheValueBeforeIt(
      String history, String effective) {
    ranWith(history.split(";"));

    assertThat(start("-")).isEqualTo(effective);
  }

  @Test
  void offStaysForAsLongAsItIsSet() {
    start("-");
    start("CANCEL=off ID_INDEX=off");

    assertThat(start("CANCEL=off ID_INDEX=off")).isEqualTo("OBEY off");
    assertThat(start("ID_INDEX=off")).isEqualTo("ON off");
  }

  @Test
  void aCheckInAShellWithoutTheVariableSaysThatTheReplicasHaveOff() {
    start("-");
    start("ID_INDEX=off");

    assertThat(resolver.describeChange(resolver.resolve(config("-"))))
        .isEqualTo(
            "the replicas last ran with cancellation on, and DELAYLINE_ID_INDEX=off; these settings"
                + " change that to cancellation on, and DELAYLINE_ID_INDEX=on");
    assertThat(resolver.describeChange(resolver.resolve(config("ID_INDEX=off"))))
        .isEqualTo("cancellation on, and DELAYLINE_ID_INDEX=off");
  }

  @Test
  void aUsedTableWithoutAJournalStaysOff() {
    createFrontier();

    assertThat(start("-")).isEqualTo("OFF off");
    assertThat(entries()).singleElement().matches(entry -> !entry.isNewTable());
  }

  @ParameterizedTest
  @CsvSource({"-, OBEY off", "CANCEL=off, OBEY off", "CANCEL=on, ON off"})
  void theWatermarkShowsCancelsThatTheJournalLacks(String settings, String effective) {
    createFrontier();
    table.markers().raiseWatermark(Lane.ALL, NOON.getEpochSecond());

    assertThat(start(settings)).isEqualTo(effective);
  }

  @Test
  void aReplicaThatStartsBesideTheFirstOneHasItsSettings() {
    table.duringNext(
        TableCall.READ_FRONTIER,
        () -> {
          start("-");
          createFrontier();
        });

    assertThat(start("-")).isEqualTo("ON on");
  }

  @Test
  void aTableThatIsEmptiedUnderARunningReplicaKeepsItsSettings() {
    Config running = resolver.resolve(config("ID_INDEX=orders"));
    new JournalRecoveryLog(table.journal(), running::recordedValues, WALL).beforeFirstCheckpoint();
    createFrontier();

    assertThat(start("-")).isEqualTo("ON orders");
  }

  @Test
  void recordsChangedSettingsAfterThoseOfAFasterClock() {
    table.journal().put(new Settings(NOON.plusSeconds(2), parse("DELAYLINE_", "CANCEL=on"), true));

    start("CANCEL=off");

    assertThat(entries())
        .map(entry -> entry.values().get("DELAYLINE_CANCEL"))
        .containsExactly("on", "obey");
  }

  @ParameterizedTest
  @CsvSource({"-", "CANCEL=off", "CANCEL=on"})
  void decidesNothingWithoutTheTable(String settings) {
    table.unavailable(true);

    assertThatThrownBy(() -> start(settings)).isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void requiresALongEnoughWindowOnlyIfTheTableHonoursCancels() {
    assertThatThrownBy(() -> start("LEAD=5s"))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("DELAYLINE_CANCEL_WINDOW", "which is 12s");
    assertThat(entries()).isEmpty();
    assertThat(resolver.resolve(config("LEAD=5s CANCEL_WINDOW=12s")).cancellation().mode())
        .isEqualTo(Config.CancelMode.ON);

    ranWith("LEAD=5s");
    assertThat(start("LEAD=5s")).isEqualTo("OFF off");
  }

  @Test
  void onlyAUsedTableWithoutACheckpointGetsTheAdviceToRecover() {
    Config running = resolver.resolve(config("-"));
    try (var log = new CapturedLog(JournalRecoveryLog.class)) {
      start("-");
      new JournalRecoveryLog(table.journal(), running::recordedValues, WALL)
          .beforeFirstCheckpoint();
      assertThat(log.lines()).isEmpty();

      InstantSource later = InstantSource.offset(WALL, Duration.ofHours(1));
      new JournalRecoveryLog(table.journal(), running::recordedValues, later)
          .beforeFirstCheckpoint();
      new JournalRecoveryLog(new TestTable().journal(), running::recordedValues, WALL)
          .beforeFirstCheckpoint();
      assertThat(log.lines()).hasSize(2).allMatch(line -> line.contains("delayline recover"));
    }
  }
}
