package io.delayline.local;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.backlog.BacklogStoreContract;
import io.delayline.testkit.DynamoJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Runs the backlog store contract against the DynamoDB adapter. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
@Tag("contract")
class BacklogStoreContractIT extends BacklogStoreContract {
  @RegisterExtension static final DynamoTableFixture TABLE = new DynamoTableFixture();

  @Override
  protected BacklogStore store() {
    return TABLE.stores().backlog();
  }

  @Test
  void writesAndReadsVersion1OfTheCancelCounts() throws IOException {
    var item =
        DynamoJson.parse(
            Files.readString(Path.of("src/test/resources/backlog-cancels-v1.jsonl")).strip());
    List<BacklogMinute> counts = List.of(new BacklogMinute(4_076_283_660L, 9, 900, 1 << 3, 7));
    store().add(counts);
    assertThat(TABLE.items()).containsExactly(item);

    TABLE.reset();
    TABLE.put(item);
    assertThat(store().read(0, Long.MAX_VALUE)).isEqualTo(counts);
  }
}
