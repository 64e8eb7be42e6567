package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.JournalStoreContract;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs the journal's contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class JournalStoreContractIT extends JournalStoreContract {
  private static final Path FIXTURE = Path.of("src/test/resources/journal-v1.jsonl");

  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @Override
  protected JournalStore newStore() {
    return tables.create().journal();
  }

  @Test
  void writesFormatVersion1() throws IOException {
    DynamoStores table = tables.create();
    ENTRIES.forEach(table.journal()::put);

    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .map(DynamoJson::toJson)
          .containsExactlyInAnyOrderElementsOf(Files.readAllLines(FIXTURE));
    }
  }

  @Test
  void readsFormatVersion1() throws IOException {
    assertThat(read(Files.readString(FIXTURE))).isEqualTo(ENTRIES);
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

  private static List<JournalEntry> read(String items) throws IOException {
    DynamoStores table = tables.create();
    try (DynamoDbClient client = Tables.client(tables.server)) {
      for (String line : items.lines().toList()) {
        Map<String, AttributeValue> item = DynamoJson.parse(line);
        client.putItem(request -> request.tableName(table.name()).item(item));
      }
    }
    return readAll(table.journal());
  }
}
