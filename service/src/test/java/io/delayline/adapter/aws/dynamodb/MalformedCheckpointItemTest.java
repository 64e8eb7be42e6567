package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.checkpoint.Frontier;
import io.delayline.relay.checkpoint.InvalidCheckpointException;
import io.delayline.relay.checkpoint.StoredCursors;
import io.delayline.runtime.MeterNames;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;

/** Error messages for malformed frontier and cursor items. */
class MalformedCheckpointItemTest {
  private static final List<Optional<AttributeValue>> INVALID_SECONDS =
      List.of(
          Optional.empty(),
          Optional.of(AttributeValue.fromS("1000")),
          Optional.of(AttributeValue.fromBool(true)),
          Optional.of(AttributeValue.fromNul(true)),
          Optional.of(AttributeValue.fromB(SdkBytes.fromUtf8String("1000"))),
          Optional.of(AttributeValue.fromL(List.of())),
          Optional.of(AttributeValue.fromN("1000.5")),
          Optional.of(AttributeValue.fromN("1E3")),
          Optional.of(AttributeValue.fromN("-1")),
          Optional.of(AttributeValue.fromN("1767225600000")), // milliseconds
          Optional.of(AttributeValue.fromN("9".repeat(38))));

  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoCheckpointStore checkpoints = new DynamoCheckpointStore(dynamo.caller());

  static Stream<Optional<AttributeValue>> invalidShardCounts() {
    return Stream.concat(
        INVALID_SECONDS.stream(),
        Stream.of("0", "257", "1000000").map(AttributeValue::fromN).map(Optional::of));
  }

  @ParameterizedTest
  @FieldSource("INVALID_SECONDS")
  void reportsFrontierWithInvalidSecond(Optional<AttributeValue> second) {
    stubGet(item(attributes(new Frontier(1_000, 4)), "second", second));
    assertReports(checkpoints::frontier, "sk 'frontier'", "'second'", "Delete");
  }

  @ParameterizedTest
  @MethodSource("invalidShardCounts")
  void reportsFrontierWithInvalidShardCount(Optional<AttributeValue> shards) {
    stubGet(item(attributes(new Frontier(1_000, 4)), "shards", shards));
    assertReports(checkpoints::frontier, "sk 'frontier'", "'shards'", "Delete");
  }

  @ParameterizedTest
  @FieldSource("INVALID_SECONDS")
  void reportsCursorWithInvalidSecond(Optional<AttributeValue> second) {
    Map<String, AttributeValue> bad = item(attributes(3, new Cursor(1_000, "k")), "second", second);
    stubGet(bad);
    assertReports(() -> checkpoints.cursor(3), "sk 'cursor#3'", "'second'", "lower");
    stubQuery(bad);
    assertReports(checkpoints::cursors, "sk 'cursor#3'", "'second'", "lower");
  }

  @Test
  void reportsCursorWithNonStringAfter() {
    Map<String, AttributeValue> bad = malformedCursor(3, "after", AttributeValue.fromN("7"));
    stubGet(bad);
    assertReports(() -> checkpoints.cursor(3), "sk 'cursor#3'", "'after'", "Remove its");
    stubQuery(bad);
    assertReports(checkpoints::cursors, "sk 'cursor#3'", "'after'", "Remove its");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "x", "-1", "1.5", "256", "99999999999", "1\n"})
  void reportsCursorWithInvalidShardNumber(String shard) {
    stubQuery(malformedCursor(3, "sk", AttributeValue.fromS("cursor#" + shard)));
    assertReports(checkpoints::cursors, "sk 'cursor#", "has no valid shard number", "Delete");
  }

  @Test
  void reportsAllInvalidCursorsAndReturnsValidOnes() {
    dynamo.thenItems(
        List.of(
            malformedCursor(0, "second", AttributeValue.fromN("-5")),
            attributes(1, Cursor.at(1_000)),
            malformedCursor(2, "second", AttributeValue.fromS("soon")),
            malformedCursor(3, "after", AttributeValue.fromBool(true)),
            malformedCursor(4, "sk", AttributeValue.fromS("cursor#x"))));
    StoredCursors items = checkpoints.cursorItems();
    assertThat(items.valid()).containsExactly(Map.entry(1, Cursor.at(1_000)));
    assertThat(new InvalidCheckpointException(items.invalid()))
        .hasMessageStartingWith(
            "4 checkpoint items are invalid: cursor#0, cursor#2, cursor#3 and cursor#x. ")
        .hasMessageContainingAll(
            "'second' is '-5'", "Set the 'second'", "without a valid shard number: they are")
        .message()
        .containsOnlyOnce("Set the 'second'")
        .hasSizeLessThan(900);
  }

  private static Map<String, AttributeValue> malformedCursor(
      int shard, String name, AttributeValue value) {
    return item(attributes(shard, Cursor.at(1_000)), name, Optional.of(value));
  }

  @Test
  void readsValidItems() {
    stubGet(attributes(new Frontier(1_000, 256)));
    assertThat(checkpoints.frontier()).contains(new Frontier(1_000, 256));
    stubGet(attributes(255, new Cursor(0, "k")));
    assertThat(checkpoints.cursor(255)).contains(new Cursor(0, "k"));
    stubQuery(attributes(255, Cursor.at(99_999_999_999L)));
    assertThat(checkpoints.cursors()).containsEntry(255, Cursor.at(99_999_999_999L));
  }

  private static Map<String, AttributeValue> attributes(Frontier frontier) {
    return CheckpointItemMapper.SCHEMA.itemToMap(CheckpointItemMapper.item(frontier), true);
  }

  private static Map<String, AttributeValue> attributes(int shard, Cursor cursor) {
    return CheckpointItemMapper.SCHEMA.itemToMap(CheckpointItemMapper.item(shard, cursor), true);
  }

  private void stubGet(Map<String, AttributeValue> item) {
    dynamo.then(GetItemResponse.builder().item(item).build());
  }

  private void stubQuery(Map<String, AttributeValue> bad) {
    dynamo.thenItems(List.of(attributes(0, Cursor.at(1)), bad));
  }

  private static Map<String, AttributeValue> item(
      Map<String, AttributeValue> good, String name, Optional<AttributeValue> value) {
    Map<String, AttributeValue> item = new HashMap<>(good);
    value.ifPresentOrElse(bad -> item.put(name, bad), () -> item.remove(name));
    return item;
  }

  /** Also asserts that a malformed item is not reported as an unavailable table. */
  private void assertReports(Runnable read, String... parts) {
    InvalidCheckpointException bad =
        catchThrowableOfType(InvalidCheckpointException.class, read::run);
    assertThat(bad)
        .hasMessageContaining("table 'parked'")
        .hasMessageContaining("pk 'control'")
        .hasMessageContainingAll(parts)
        .message()
        .doesNotContain("unavailable")
        .doesNotContainPattern("\\p{Cntrl}")
        .hasSizeLessThan(800);
    assertThat(dynamo.registry.find(MeterNames.DYNAMODB_FAILURES).counters()).isEmpty();
  }
}
