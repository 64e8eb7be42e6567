package io.delayline.feature.tier;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * How long an object is kept. S3 lifecycle rules count from an object's creation, so each class has
 * its own key prefix and rule. Records of different classes never share an object.
 */
public record RetentionClass(int days) {
  /** The last class covers the largest horizon and grace period that can be configured. */
  public static final List<RetentionClass> ALL =
      IntStream.iterate(32, days -> days <= 8_192, days -> 2 * days)
          .mapToObj(RetentionClass::new)
          .toList();

  /** Returns the shortest class that keeps an object for the given time. */
  static RetentionClass covering(Duration lifetime) {
    for (RetentionClass retention : ALL) {
      if (lifetime.toDays() < retention.days) {
        return retention;
      }
    }
    return ALL.getLast();
  }

  public String prefix() {
    return days + "d/";
  }
}
