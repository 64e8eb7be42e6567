package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.requests.series.ClaimRule;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.UpdateItemRequest;

/** Builds the update that claims an occurrence. Its condition is the {@link ClaimRule}. */
final class ClaimUpdate {
  private static final String CONDITION =
      "(#CLAIMED = :DUE AND #token = :token) OR (%s AND NOT (%s))"
          .formatted(allOf(ClaimRule.REQUIRED), allOf(ClaimRule.SKIPPED));

  private static final Map<String, String> NAMES =
      Map.of(
          "#token", TableAttributes.TOKEN,
          "#CLAIMED", TableAttributes.CLAIMED,
          "#ENDS_AT", TableAttributes.ENDS_AT,
          "#CLAIMED_AT", TableAttributes.CLAIMED_AT,
          "#CONTINUED_AT", TableAttributes.CONTINUED_AT);

  private ClaimUpdate() {}

  static UpdateItemRequest.Builder of(Instant due, String token, Instant now) {
    Map<String, AttributeValue> values = new HashMap<>();
    values.put(":token", TableAttributes.text(token));
    for (ClaimRule.Bound bound : ClaimRule.Bound.values()) {
      values.put(":" + bound, TableAttributes.number(bound.of(due, now).toEpochMilli()));
    }
    boolean isLate = now.isAfter(due);
    if (isLate) {
      values.put(":now", TableAttributes.number(now.toEpochMilli()));
    }
    return UpdateItemRequest.builder()
        .updateExpression(
            "SET #CLAIMED = :DUE, #token = :token"
                + (isLate ? ", #CLAIMED_AT = :now" : " REMOVE #CLAIMED_AT"))
        .conditionExpression(CONDITION)
        .expressionAttributeNames(NAMES)
        .expressionAttributeValues(values);
  }

  private static String allOf(List<ClaimRule.Comparison> comparisons) {
    return comparisons.stream()
        .map(each -> "#" + each.field() + symbolOf(each.operator()) + ":" + each.bound())
        .collect(Collectors.joining(" AND "));
  }

  private static String symbolOf(ClaimRule.Operator operator) {
    return switch (operator) {
      case BEFORE -> " < ";
      case AFTER -> " > ";
      case NOT_BEFORE -> " >= ";
    };
  }
}
