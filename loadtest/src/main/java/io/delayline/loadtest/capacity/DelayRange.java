package io.delayline.loadtest.capacity;

import io.delayline.feature.tier.RetentionClass;

/**
 * Delays that are spread evenly over a range of seconds.
 *
 * @param distinct the number of distinct delays; 0 if every record has its own
 */
record DelayRange(double from, double to, int distinct) {
  static DelayRange fixed(double seconds) {
    return new DelayRange(seconds, seconds, 1);
  }

  double meanDays() {
    return (from + to) / 2 / SteadyLoad.DAY_SECONDS;
  }

  /** The fraction of the delays that are at least this long. */
  double shareFrom(double seconds) {
    return seconds <= from ? 1 : Math.max(0, to - seconds) / Math.max(1, to - from);
  }

  /** The part of this range between two delays. */
  DelayRange within(double shortest, double longest) {
    double share = shareFrom(shortest) - shareFrom(longest);
    return new DelayRange(
        Math.clamp(shortest, from, to),
        Math.clamp(longest, from, to),
        (int) Math.ceil(distinct * share));
  }

  /** The windows in which the records that arrive within the given time can be due. */
  double windows(double arrivalSeconds, double windowSeconds) {
    double all = 1 + (to - from + arrivalSeconds) / windowSeconds;
    return distinct == 0 ? all : Math.min(all, distinct * (1 + arrivalSeconds / windowSeconds));
  }

  /** The average days for which S3 keeps a record. */
  double retentionDays() {
    return RetentionClass.ALL.stream().mapToDouble(each -> share(each) * each.days()).sum();
  }

  /** The expected number of retention classes among this many records. Each needs an object. */
  double retentionClasses(double records) {
    double classes =
        RetentionClass.ALL.stream()
            .mapToDouble(each -> 1 - Math.pow(1 - share(each), records))
            .sum();
    return distinct == 0 ? classes : Math.min(classes, distinct);
  }

  /** Each class is twice as long as the one before. */
  private double share(RetentionClass retention) {
    double covered =
        retention.equals(RetentionClass.ALL.getLast()) ? 1 : coveredBy(retention.days());
    return covered - coveredBy(retention.days() / 2.0);
  }

  private double coveredBy(double days) {
    double longest = (days - DefaultSettings.KEPT_AFTER_DUE_DAYS) * SteadyLoad.DAY_SECONDS;
    return Math.clamp((longest - from) / Math.max(1, to - from), 0, 1);
  }
}
