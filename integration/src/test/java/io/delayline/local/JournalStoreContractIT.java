package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.JournalStoreContract;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the journal's contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class JournalStoreContractIT extends JournalStoreContract {
  private static final Path FIXTURE = Path.of("src/test/resources/journal-v1.jsonl");
  private static final Path INSTALLATION_FIXTURE =
      Path.of("src/test/resources/journal-installation-v1.jsonl");
  private static final Path RESUMPTION_FIXTURE =
      Path.of("src/test/resources/journal-resumption-v1.jsonl");

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected JournalStore store() {
    return TABLE.stores().journal();
  }

  @Test
  void writesFormatVersion1() throws IOException {
    ENTRIES.forEach(store()::put);

    assertThat(TABLE.lines()).containsExactlyInAnyOrderElementsOf(Files.readAllLines(FIXTURE));
  }

  @Test
  void readsFormatVersion1() throws IOException {
    assertThat(read(Files.readString(FIXTURE))).isEqualTo(ENTRIES);
  }

  @Test
  void writesTheEntriesOfAnInstallationInFormatVersion1() throws IOException {
    INSTALLATION_ENTRIES.forEach(store()::put);

    assertThat(TABLE.lines())
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(INSTALLATION_FIXTURE));
  }

  @Test
  void readsTheEntriesOfAnInstallationInFormatVersion1() throws IOException {
    assertThat(read(Files.readString(INSTALLATION_FIXTURE))).isEqualTo(INSTALLATION_ENTRIES);
  }

  @Test
  void writesSavedOffsetsAndCreationTimesInFormatVersion1() throws IOException {
    RESUMPTION_ENTRIES.forEach(store()::put);

    assertThat(TABLE.lines())
        .containsExactlyInAnyOrderElementsOf(Files.readAllLines(RESUMPTION_FIXTURE));
  }

  @Test
  void readsSavedOffsetsAndCreationTimesInFormatVersion1() throws IOException {
    assertThat(read(Files.readString(RESUMPTION_FIXTURE))).isEqualTo(RESUMPTION_ENTRIES);
  }

  @Test
  void writesAndReadsOverdueTargetsInFormatVersion1() throws IOException {
    var entry = new JournalEntry.Overdue(AT, Map.of("orders", AT.minusSeconds(3_600)));
    store().put(entry);

    assertThat(TABLE.lines())
        .isEqualTo(Files.readAllLines(Path.of("src/test/resources/journal-overdue-v1.jsonl")));
    assertThat(store().read(JournalEntry.Overdue.class, Instant.EPOCH)).containsExactly(entry);
  }

  @Test
  void skipsSavedOffsetsOfWhichOneIsMalformed() throws IOException {
    String damaged = Files.readString(RESUMPTION_FIXTURE).replace("42 regular", "x regular");

    assertThat(read(damaged)).isEqualTo(RESUMPTION_ENTRIES.subList(1, 3));
  }

  /** The last replacement damages the sort keys of the kinds that have no other attribute. */
  @Test
  void skipsMalformedItems() throws IOException {
    String damaged =
        Files.readString(FIXTURE)
            .replace("\"newTable\":{\"N\":\"1\"}", "\"newTable\":{\"S\":\"1\"}")
            .replace("\"oldest\"", "\"other\"")
            .replace("\"checksums\"", "\"other\"")
            .replace("\"queue\"", "\"other\"")
            .replaceAll("((?:overflow|purges|checkpoint|loss)\"},\"sk\":\\{\"S\":\")", "$1x");

    assertThat(read(damaged)).containsExactly(ENTRIES.get(1));
  }

  private List<JournalEntry> read(String items) throws IOException {
    TABLE.putAll(items.lines().toList());
    return readAll(store());
  }
}
