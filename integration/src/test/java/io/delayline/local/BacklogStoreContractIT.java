package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.backlog.BacklogStoreContract;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/** Runs the backlog store contract against the DynamoDB adapter. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("contract")
class BacklogStoreContractIT extends BacklogStoreContract {
  @TempDir private static Path directory;
  private static DynamoTableFixture tables;

  private BacklogStore store;

  @BeforeAll
  static void start() {
    tables = new DynamoTableFixture(directory);
  }

  @AfterAll
  static void stop() {
    tables.close();
  }

  @BeforeEach
  void freshTable() {
    store = tables.create().backlog();
  }

  @Override
  protected BacklogStore store() {
    return store;
  }

  @Test
  void writesAndReadsVersion1OfTheCancelCounts() throws IOException {
    var item =
        DynamoJson.parse(
            Files.readString(Path.of("src/test/resources/backlog-cancels-v1.jsonl")).strip());
    List<BacklogMinute> counts = List.of(new BacklogMinute(4_076_283_660L, 9, 900, 1 << 3, 7));
    DynamoStores written = tables.create();
    DynamoStores stored = tables.create();
    try (DynamoDbClient client = Tables.client(tables.server)) {
      written.backlog().add(counts);
      assertThat(client.scan(request -> request.tableName(written.name())).items())
          .containsExactly(item);
      client.putItem(request -> request.tableName(stored.name()).item(item));
    }
    assertThat(stored.backlog().read(0, Long.MAX_VALUE)).isEqualTo(counts);
  }
}
