package io.delayline.adapter.aws.dynamodb;

import io.delayline.relay.checkpoint.Cursor;
import software.amazon.awssdk.enhanced.dynamodb.Expression;

/** The condition expressions of conditional puts and deletes. */
final class WriteConditions {
  static final Expression ABSENT =
      Expression.builder()
          .expression("attribute_not_exists(#pk)")
          .putExpressionName("#pk", TableAttributes.PK)
          .build();

  private WriteConditions() {}

  static Expression cursorAt(Cursor cursor) {
    Expression.Builder condition =
        Expression.builder()
            .putExpressionName("#second", TableAttributes.SECOND)
            .putExpressionName("#after", TableAttributes.AFTER)
            .putExpressionValue(":second", TableAttributes.number(cursor.second()));
    if (cursor.after().isEmpty()) {
      return condition.expression("#second = :second AND attribute_not_exists(#after)").build();
    }
    return condition
        .expression("#second = :second AND #after = :after")
        .putExpressionValue(":after", TableAttributes.text(cursor.after()))
        .build();
  }

  /** The stored row comes from the write with this stamp. */
  static Expression hasStamp(long stamp) {
    return Expression.builder()
        .expression("#stamp = :stamp")
        .putExpressionName("#stamp", TableAttributes.STAMP)
        .putExpressionValue(":stamp", TableAttributes.number(stamp))
        .build();
  }
}
