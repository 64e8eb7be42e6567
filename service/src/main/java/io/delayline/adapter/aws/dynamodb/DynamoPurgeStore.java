package io.delayline.adapter.aws.dynamodb;

import static io.delayline.adapter.aws.dynamodb.TableAttributes.number;
import static io.delayline.adapter.aws.dynamodb.TableAttributes.text;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.runtime.CallPurpose;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.GetItemResponse;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Stores all purge rules in one item, which docs/maintainer/storage.md describes. Thread-safe. */
record DynamoPurgeStore(DynamoCaller calls) implements PurgeStore {
  private static final long VERSION = 1;

  /** Releases before 0.8.0 neither read nor change this attribute. */
  private static final String ENDED = "ended1";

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
    return new PurgeRules(
        wholeNumber(item, "revision"),
        toRules(item, "rules"),
        item.containsKey(ENDED) ? toRules(item, ENDED) : List.of());
  }

  @Override
  public boolean replace(PurgeRules next) {
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(":version", number(VERSION));
    values.put(":previous", number(next.revision() - 1));
    values.put(":next", number(next.revision()));
    values.put(":rules", toList(next.rules()));
    if (!next.ended().isEmpty()) {
      values.put(":ended", toList(next.ended()));
    }
    return calls.update(
        DynamoAction.UPDATE,
        UpdateItemRequest.builder()
            .key(KEY)
            .updateExpression(
                "SET #version = :version, #revision = :next, #rules = :rules"
                    + (next.ended().isEmpty() ? " REMOVE #ended" : ", #ended = :ended"))
            .conditionExpression(
                "#revision = :previous"
                    + (next.revision() == 1 ? " OR attribute_not_exists(#revision)" : ""))
            .expressionAttributeNames(
                Map.of(
                    "#version",
                    "version",
                    "#revision",
                    "revision",
                    "#rules",
                    "rules",
                    "#ended",
                    ENDED))
            .expressionAttributeValues(values));
  }

  private static AttributeValue toList(List<PurgeRule> rules) {
    return AttributeValue.fromL(rules.stream().map(DynamoPurgeStore::toValue).toList());
  }

  private List<PurgeRule> toRules(Map<String, AttributeValue> item, String name) {
    List<AttributeValue> rules = get(item, name, value -> value.hasL() ? value.l() : null);
    return rules.stream().map(rule -> toRule(rule.m())).toList();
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
