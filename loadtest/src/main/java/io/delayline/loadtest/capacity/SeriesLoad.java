package io.delayline.loadtest.capacity;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.Route;

/**
 * The occurrences of series, which are spread evenly over the day.
 *
 * @param intervalSeconds the usual time between two occurrences of one series
 */
record SeriesLoad(double perDay, double intervalSeconds) {
  static final SeriesLoad NONE = new SeriesLoad(0, SteadyLoad.DAY_SECONDS);

  SeriesLoad {
    if (perDay < 0 || intervalSeconds < SeriesHeaderParser.MIN_INTERVAL.toSeconds()) {
      throw new IllegalArgumentException(
          "--occurrences must not be negative, and --series-every must be at least 10s.");
    }
  }

  double perSecond() {
    return perDay / SteadyLoad.DAY_SECONDS;
  }

  boolean isParked() {
    return intervalSeconds > Route.MAX_DELAY_SECONDS;
  }
}
