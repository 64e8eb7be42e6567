package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ThrottledException;
import io.delayline.runtime.Host;
import io.delayline.runtime.MeterNames;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;

class MultiPartitionReaderTest {
  private static final Map<String, AttributeValue> ITEM = TableAttributes.key("a", "1");

  private final StubDynamo dynamo = new StubDynamo();
  private long nanos;
  private final MultiPartitionReader reader =
      new MultiPartitionReader(
          new DynamoCaller(dynamo, "my-table", new DynamoMetrics(dynamo.registry), Host.real()),
          () -> nanos);

  private static ExecuteStatementResponse.Builder page(int items) {
    return ExecuteStatementResponse.builder().items(Collections.nCopies(items, ITEM));
  }

  private Optional<List<Map<String, AttributeValue>>> read() {
    return reader.read(Set.of("a", "it's"), 5, Optional::of);
  }

  @Test
  void readsConsistentlyAndContinuesAfterAnEmptyPage() {
    dynamo
        .then(page(1).nextToken("x").build())
        .then(page(0).nextToken("y").build())
        .then(page(2).build());

    assertThat(read().orElseThrow()).hasSize(3);
    ExecuteStatementRequest last = dynamo.last(ExecuteStatementRequest.class);
    assertThat(last.statement())
        .isEqualTo("SELECT * FROM \"my-table\" WHERE pk IN [?, ?] ORDER BY pk DESC, sk DESC");
    assertThat(last.parameters()).extracting(AttributeValue::s).containsOnly("a", "it's");
    assertThat(last.consistentRead()).isTrue();
    assertThat(last.nextToken()).isEqualTo("y");
  }

  @Test
  void returnsNothingIfTheTableIgnoresTheOrder() {
    dynamo.then(page(0).items(List.of(ITEM, TableAttributes.key("a", "2"))).build());

    assertThat(read()).isEmpty();
  }

  @Test
  void returnsNothingIfThePagesAreOutOfOrder() {
    dynamo
        .then(page(1).nextToken("x").build())
        .then(page(0).items(List.of(TableAttributes.key("a", "2"))).build());

    assertThat(read()).isEmpty();
  }

  @Test
  void stopsAtTheLimit() {
    dynamo.then(page(3).nextToken("x").build()).then(page(3).nextToken("y").build());

    assertThat(read().orElseThrow()).hasSize(5);
    assertThat(dynamo.requests).hasSize(2);
  }

  @Test
  void neverReturnsAPartOfTheItemsAsAll() {
    dynamo.then(page(1).lastEvaluatedKey(ITEM).build());
    assertThat(read()).isEmpty();

    dynamo.then(page(1).nextToken("x").build()).then(ExecuteStatementResponse.builder().build());
    assertThatThrownBy(this::read).hasMessageContaining("truncated");

    dynamo.then(page(1).nextToken("x").build()).fail(StubDynamo.error(400, "ThrottlingException"));
    assertThatThrownBy(this::read).isInstanceOf(ThrottledException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"AccessDeniedException", "UnknownOperationException"})
  void pausesAfterARefusalAndCountsNoFailure(String code) {
    dynamo.then(page(1).nextToken("x").build()).fail(StubDynamo.error(400, code));

    assertThat(read()).isEmpty();
    assertThat(read()).isEmpty();
    assertThat(dynamo.requests).hasSize(2);
    assertThat(dynamo.registry.find(MeterNames.DYNAMODB_FAILURES).counters()).isEmpty();
  }

  @Test
  void triesOneCallAfterEachPauseUntilTheActionIsAllowed() {
    for (int seconds : new int[] {1, 2, 4, 8, 16, 32, 60, 60}) {
      int before = dynamo.requests.size();
      dynamo.fail(StubDynamo.error(400, "AccessDeniedException"));
      for (int i = 0; i < seconds; i++) {
        assertThat(read()).isEmpty();
        nanos += Duration.ofSeconds(1).toNanos();
      }
      assertThat(dynamo.requests).hasSize(before + 1);
    }

    dynamo.then(page(1).nextToken("x").build()).then(page(1).build()).then(page(3).build());
    assertThat(read().orElseThrow()).hasSize(2);
    assertThat(read().orElseThrow()).hasSize(3);
  }
}
