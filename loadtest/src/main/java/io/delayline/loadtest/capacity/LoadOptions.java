package io.delayline.loadtest.capacity;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/**
 * Command-line options for the steady load. Duration defaults are strings so that the help shows
 * them.
 */
final class LoadOptions {
  private static final double PERCENT = 100;

  @Option(
      names = "--per-day",
      paramLabel = "N",
      description = "Records per day, excluding bursts (${DEFAULT-VALUE}).")
  private long perDay = 100_000_000;

  @Option(
      names = "--peak",
      paramLabel = "X",
      description = "Ratio of peak to average rate (${DEFAULT-VALUE}).")
  private double peak = 3;

  @Option(
      names = "--size",
      paramLabel = "BYTES",
      description = "Record size, including key, value and headers (${DEFAULT-VALUE}).")
  private int size = 1_000;

  @Option(
      names = "--compressed",
      paramLabel = "PERCENT",
      description = "Size of a batch after zstd compression (${DEFAULT-VALUE}: incompressible).")
  private int compressed = 100;

  @Option(
      names = "--compressed-alone",
      paramLabel = "PERCENT",
      description =
          "Size of a single record after compression, which applies to scattered due times."
              + " Default: as --compressed, which is optimistic for small records.")
  private @Nullable Integer compressedAlone;

  @Option(
      names = "--bundle-bytes",
      paramLabel = "BYTES",
      description = "The value of DELAYLINE_BUNDLE_BYTES (${DEFAULT-VALUE}).")
  private int bundleBytes = DefaultSettings.BUNDLE_BYTES;

  @Option(
      names = "--held",
      paramLabel = "PERCENT",
      description = "Records that are due within 2 s (${DEFAULT-VALUE}).")
  private int held = 0;

  @Option(
      names = "--queued",
      paramLabel = "PERCENT",
      description =
          "Records that are due within 15 minutes; the rest is due later (${DEFAULT-VALUE}).")
  private int queued = 50;

  @Option(
      names = "--parked-for",
      paramLabel = "TIME",
      defaultValue = "1d",
      description = "Average delay of records due after 15 minutes (${DEFAULT-VALUE}).")
  private Duration parkedFor = Duration.ZERO;

  @Option(
      names = "--delays",
      paramLabel = "N",
      description =
          "Number of distinct delays on each side of 15 minutes; 0 means one per record"
              + " (${DEFAULT-VALUE}). Fewer delays give fuller bundles.")
  private int delays = 0;

  @Option(
      names = "--indexed",
      paramLabel = "PERCENT",
      description =
          "Records with a delay-id and a target in DELAYLINE_ID_INDEX, excluding bursts"
              + " (${DEFAULT-VALUE}). By default, a new table indexes every target.")
  private int indexed = 0;

  @Option(
      names = "--cancelled",
      paramLabel = "PERCENT",
      description =
          "Records that are cancelled: by id up to --indexed, and the rest by due time, for targets"
              + " outside DELAYLINE_ID_INDEX (${DEFAULT-VALUE}).")
  private int cancelled = 0;

  @Option(
      names = "--occurrences",
      paramLabel = "N",
      description = "Occurrences of series per day, in addition to --per-day (${DEFAULT-VALUE}).")
  private long occurrences = 0;

  @Option(
      names = "--series-every",
      paramLabel = "TIME",
      defaultValue = "1d",
      description = "The usual interval of a series (${DEFAULT-VALUE}).")
  private Duration seriesEvery = Duration.ZERO;

  SteadyLoad workload() {
    return new SteadyLoad(
        perDay,
        held / PERCENT,
        queued / PERCENT,
        parkedFor.toSeconds(),
        delays,
        new RecordSizeModel(
            size,
            compressed / PERCENT,
            (compressedAlone == null ? compressed : compressedAlone) / PERCENT,
            bundleBytes),
        indexed / PERCENT,
        cancelled / PERCENT,
        new SeriesLoad(occurrences, (double) seriesEvery.toSeconds()));
  }

  double peak() {
    return peak;
  }
}
