package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the purge store contract against the DynamoDB adapter, and pins its stored format. */
@ResourceLock(value = Resources.SYSTEM_PROPERTIES, mode = ResourceAccessMode.READ)
@Tag("contract")
class PurgeStoreContractIT extends PurgeStoreContract {
  private static final Path FIXTURE = Path.of("src/test/resources/purges-v1.json");

  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected PurgeStore store() {
    return TABLE.stores().purges();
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

  private void assertStoredAs(PurgeRules rules, Path fixture) throws IOException {
    store().replace(rules);
    assertThat(TABLE.items()).containsExactly(DynamoJson.parse(Files.readString(fixture)));
    assertThat(store().read()).isEqualTo(rules);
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
    TABLE.put(DynamoJson.parse(Files.readString(FIXTURE).replace(text, replacement)));
    assertThatThrownBy(store()::read)
        .isInstanceOf(InvalidPurgeRulesException.class)
        .hasMessageContaining(message);
  }
}
