package io.delayline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.app.ReplicaFixture;
import io.delayline.config.Config;
import io.delayline.config.RecordedSettings;
import io.delayline.config.SettingsResolver;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.feature.installation.QueueOwners;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.RejectReason;
import io.delayline.telemetry.DeclaredMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The released settings, scripts, error codes, events and meters still exist. */
class ReleasedInterfaceTest {
  static Stream<List<String>> settings() {
    return Released.rows("tables/settings.txt");
  }

  static Stream<List<String>> settingsWithDefault() {
    return settings().map(row -> row.subList(0, 2)).filter(row -> !row.get(1).isEmpty()).distinct();
  }

  static Stream<List<String>> scripts() {
    return Released.rows("tables/scripts.txt");
  }

  /**
   * Returns the settings on a table that a release has used with its defaults. Only a new table has
   * other defaults for the cancellation and the id index. Leaves out the unparsed values, which
   * differ even if a setting has no effect.
   */
  private static Config parsed(Map<String, String> settings) {
    var table = new TestTable();
    table.journal().put(new JournalEntry.Settings(Instant.EPOCH, Map.of(), true));
    Config all =
        new SettingsResolver(table.journal(), table.checkpoints(), table.markers())
            .resolve(ReplicaFixture.config(settings));
    return new Config(
        all.topics(),
        all.rules(),
        all.shortDelay(),
        all.burst(),
        all.parking(),
        all.tier(),
        all.cancellation(),
        all.inFlight(),
        all.service(),
        all.metrics(),
        all.scaling(),
        all.kafka(),
        Map.of());
  }

  @ParameterizedTest
  @MethodSource("settingsWithDefault")
  void settingKeepsItsDefault(List<String> row) {
    assertThat(parsed(Map.of())).isEqualTo(parsed(Map.of(row.get(0), row.get(1))));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void settingIsAcceptedAndChangesTheConfiguration(List<String> row) {
    Map<String, String> settings = new HashMap<>();
    row.stream()
        .skip(3)
        .map(cell -> cell.split("=", 2))
        .forEach(pair -> settings.put(pair[0], pair[1]));
    var without = parsed(settings);

    settings.put(row.get(0), row.get(2));

    assertThat(parsed(settings)).isNotEqualTo(without);
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void scriptKeepsItsPathAndInputs(List<String> row) throws IOException {
    Path script = Released.REPOSITORY.resolve(row.getFirst());

    assertThat(script).isRegularFile().isExecutable();
    String code = Files.readString(script).replaceAll("(?m)^\\s*#.*", "");
    assertThat(row.subList(1, row.size())).allMatch(code::contains, "used by " + script);
  }

  /** A recovery judges old records by the settings in the journal. */
  @Test
  void keepsTheSettingsOfTheJournal() {
    Released.assertStillOffered(
        "interface/journal-settings.txt",
        settings()
            .map(row -> "DELAYLINE_" + row.getFirst())
            .filter(RecordedSettings::includes)
            .toList());
  }

  /** A replica finds a second installation by the tag that any release has put on a queue. */
  @Test
  void keepsTheQueueTag() {
    Released.assertIdentical("0.6.0/sqs/queue-tag.txt", List.of(QueueOwners.TAG));
  }

  @Test
  void keepsErrorCodes() {
    Released.assertStillOffered(
        "interface/error-codes.txt", Stream.of(RejectReason.values()).map(Enum::name).toList());
  }

  @Test
  void keepsEventTypesAndTheirSchema() throws IOException {
    JsonNode schema =
        new JsonMapper()
            .readTree(Released.REPOSITORY.resolve("service/events.schema.json").toFile());
    List<String> entries = new ArrayList<>();
    Stream.of(LifecycleEvent.EventType.values())
        .forEach(kind -> entries.add("event " + kind.label()));
    schema
        .at("/properties/event/enum")
        .forEach(kind -> entries.add("schema event " + kind.asText()));
    schema.path("required").forEach(name -> entries.add("schema requires " + name.asText()));
    schema
        .path("properties")
        .forEachEntry((name, field) ->
            entries.add("schema field " + name + " " + field.path("type").asText("string")));

    Released.assertStillOffered("interface/events.txt", entries);
  }

  /** Includes the meters that a healthy replica does not export. */
  @Test
  void keepsMeterNames() throws Exception {
    Released.assertStillOffered("interface/meters.txt", DeclaredMeters.names());
  }
}
