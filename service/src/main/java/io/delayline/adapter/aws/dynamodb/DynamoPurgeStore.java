package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.TableAttributes.number;
import static io.delayline.adapter.aws.dynamodb.TableAttributes.text;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.runtime.CallPurpose;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Stores all purge rules in one item, which docs/storage.md describes. Thread-safe. */
record DynamoPurgeStore(DynamoCaller calls) implements PurgeStore {
  private static final long VERSION = 1;
  static final Map<String, AttributeValue> KEY = TableAttributes.key(PARTITION_KEY, "rules");

  @Override
  public PurgeRules read() {
    GetItemResponse response = calls.get(DynamoAction.GET.withPurpose(CallPurpose.IDLE), KEY);
    if (!response.hasItem()) {
      return PurgeRules.NONE;
    }
    Map<String, AttributeValue> item = response.item();
    long version = wholeNumber(item, "version");
    if (version > VERSION) {
      throw new InvalidPurgeRulesException(
          "The purge rules in the table '%s' have format version %d, but this Delayline reads version %d. Upgrade it."
              .formatted(calls.table(), version, VERSION));
    }
    List<AttributeValue> rules = get(item, "rules", value -> value.hasL() ? value.l() : null);
    return new PurgeRules(
        wholeNumber(item, "revision"), rules.stream().map(rule -> toRule(rule.m())).toList());
  }

  @Override
  public boolean replace(PurgeRules next) {
    List<AttributeValue> rules = next.rules().stream().map(DynamoPurgeStore::toValue).toList();
    return calls.update(
        DynamoAction.UPDATE,
        UpdateItemRequest.builder()
            .key(KEY)
            .updateExpression("SET #version = :version, #revision = :next, #rules = :rules")
            .conditionExpression(
                "#revision = :previous"
                    + (next.revision() == 1 ? " OR attribute_not_exists(#revision)" : ""))
            .expressionAttributeNames(
                Map.of("#version", "version", "#revision", "revision", "#rules", "rules"))
            .expressionAttributeValues(
                Map.of(
                    ":version", number(VERSION),
                    ":previous", number(next.revision() - 1),
                    ":next", number(next.revision()),
                    ":rules", AttributeValue.fromL(rules))));
  }

  private static AttributeValue toValue(PurgeRule rule) {
    return AttributeValue.fromM(
        Map.of(
            "id", text(rule.id()),
            "target", text(rule.target()),
            "from", number(rule.writtenFrom().toEpochMilli()),
            "to", number(rule.writtenTo().toEpochMilli()),
            "created", number(rule.createdAt().toEpochMilli()),
            "expires", number(rule.expiresAt().toEpochMilli())));
  }

  private PurgeRule toRule(Map<String, AttributeValue> rule) {
    return new PurgeRule(
        get(rule, "id", AttributeValue::s),
        get(rule, "target", AttributeValue::s),
        Instant.ofEpochMilli(wholeNumber(rule, "from")),
        Instant.ofEpochMilli(wholeNumber(rule, "to")),
        Instant.ofEpochMilli(wholeNumber(rule, "created")),
        Instant.ofEpochMilli(wholeNumber(rule, "expires")));
  }

  private long wholeNumber(Map<String, AttributeValue> values, String name) {
    return get(
        values,
        name,
        value ->
            value.n() != null && value.n().matches("\\d{1,18}") ? Long.valueOf(value.n()) : null);
  }

  private <T> T get(
      Map<String, AttributeValue> values, String name, Function<AttributeValue, @Nullable T> read) {
    AttributeValue stored = values.get(name);
    T value = stored == null ? null : read.apply(stored);
    if (value == null) {
      throw new InvalidPurgeRulesException(
          "The purge rules in the table '%s' are malformed: '%s' is missing or invalid. Repair the item with pk '%s' and sk 'rules', or delete it and repeat the purges."
              .formatted(calls.table(), name, PARTITION_KEY));
    }
    return value;
  }
}
