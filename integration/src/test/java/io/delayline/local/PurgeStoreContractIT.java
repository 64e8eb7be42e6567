package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.purge.PurgeStoreContract;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/** Runs the purge store contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class PurgeStoreContractIT extends PurgeStoreContract {
  private static final Path FIXTURE = Path.of("src/test/resources/purges-v1.json");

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
  protected PurgeStore newStore() {
    return tables.create().purges();
  }

  @Test
  void writesAndReadsFormatVersion1() throws IOException {
    assertStoredAs(FIRST, FIXTURE);
  }

  @Test
  void writesAndReadsEndedRulesInVersion1() throws IOException {
    var undone = FIRST.rules().getFirst().endedAt(Instant.parse("2026-01-01T12:00:00Z"));

    assertStoredAs(
        new PurgeRules(1, List.of(), List.of(undone)),
        FIXTURE.resolveSibling("purges-ended-v1.json"));
  }

  private static void assertStoredAs(PurgeRules rules, Path fixture) throws IOException {
    DynamoStores table = tables.create();
    table.purges().replace(rules);
    try (DynamoDbClient client = Tables.client(tables.server)) {
      assertThat(client.scan(request -> request.tableName(table.name())).items())
          .containsExactly(DynamoJson.parse(Files.readString(fixture)));
    }
    assertThat(table.purges().read()).isEqualTo(rules);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "version": {"N": "1"}  | "version": {"N": "2"}  | format version 2
          "rules": {"L"          | "other": {"L"          | 'rules' is missing or invalid. Repair
          "to": {"N"             | "to": {"S"             | 'to' is missing or invalid. Repair
          """,
      quoteCharacter = '`')
  void rejectsANewerOrMalformedItem(String text, String replacement, String message)
      throws IOException {
    DynamoStores table = tables.create();
    Map<String, AttributeValue> item =
        DynamoJson.parse(Files.readString(FIXTURE).replace(text, replacement));
    try (DynamoDbClient client = Tables.client(tables.server)) {
      client.putItem(request -> request.tableName(table.name()).item(item));
    }
    assertThatThrownBy(table.purges()::read)
        .isInstanceOf(InvalidPurgeRulesException.class)
        .hasMessageContaining(message);
  }
}
