package io.delayline.adapter.aws;

import io.delayline.runtime.ClockSkewMonitor;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;

/** Reports the {@code Date} header of every response to the {@link ClockSkewMonitor}. */
final class ServerDateInterceptor implements ExecutionInterceptor {
  private static final ExecutionAttribute<Long> START_NANOS =
      new ExecutionAttribute<>("io.delayline.begun");

  private record ParsedDate(String text, Instant time) {}

  private final ClockSkewMonitor skewMonitor;

  /** The responses of one second have the same header, and parsing it is slow. */
  private volatile @Nullable ParsedDate latest;

  ServerDateInterceptor(ClockSkewMonitor skewMonitor) {
    this.skewMonitor = skewMonitor;
  }

  @Override
  public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes call) {
    call.putAttribute(START_NANOS, skewMonitor.begin());
  }

  @Override
  public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes call) {
    Long startNanos = call.getAttribute(START_NANOS);
    if (startNanos != null) {
      context
          .httpResponse()
          .firstMatchingHeader("Date")
          .ifPresent(date -> observe(date, startNanos));
    }
  }

  private void observe(String date, long startNanos) {
    try {
      ParsedDate parsed = latest;
      if (parsed == null || !parsed.text().equals(date)) {
        parsed =
            new ParsedDate(date, DateTimeFormatter.RFC_1123_DATE_TIME.parse(date, Instant::from));
        latest = parsed;
      }
      skewMonitor.observe(parsed.time(), startNanos);
    } catch (DateTimeException e) {
      // A malformed date must not fail an otherwise valid response.
    }
  }
}
