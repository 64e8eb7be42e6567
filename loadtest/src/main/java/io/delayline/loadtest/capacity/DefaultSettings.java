package io.delayline.loadtest.capacity;

import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import io.delayline.relay.payload.PayloadWriter;
import java.util.Map;
import java.util.Optional;

/** The relay's default settings, which the model assumes. */
final class DefaultSettings {
  private static final Config CONFIG =
      new ConfigReader(1L << 30, _ -> Optional.empty())
          .read(Map.of("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", "localhost:9092"));

  static final int BUNDLE_BYTES = CONFIG.shortDelay().bundleBytes();
  static final int IN_FLIGHT_RECORDS = CONFIG.inFlight().recordsPerSide();
  static final double TICK_SECONDS = (double) CONFIG.parking().tickPeriod().toSeconds();
  static final double CANCEL_WINDOW_SECONDS = (double) CONFIG.cancellation().window().toSeconds();
  static final int TTL_GRACE_DAYS = (int) CONFIG.parking().ttlGrace().toDays();

  static final double ROW_RETENTION_DAYS =
      (double) CONFIG.promotedRowRetention().toSeconds() / SteadyLoad.DAY_SECONDS;

  /** How long chunks and objects are needed after their due time. */
  static final long KEPT_AFTER_DUE_DAYS = TTL_GRACE_DAYS + PayloadWriter.EXTRA_RETENTION.toDays();

  private DefaultSettings() {}
}
