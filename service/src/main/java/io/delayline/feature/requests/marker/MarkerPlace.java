package io.delayline.feature.requests.marker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A partition key under which markers are stored. A packed marker moves in one direction: from the
 * log to the window of its due time, and from there to the {@link MarkerShard} of its second.
 */
public sealed interface MarkerPlace permits MarkerPlace.Log, MarkerPlace.Window, MarkerShard {
  /** Partition keys per place. Must never change, or existing markers would not be found. */
  int SHARDS = 4;

  Pattern PARTITION_KEY =
      Pattern.compile("(?:cancellog1|(cancel|cancelwindow1)#(-?\\d{1,18}))#(\\d{1,9})");

  String partitionKey();

  /** Returns every place that can have a marker of this epoch second, in the order of reading. */
  static List<MarkerPlace> allOf(long second) {
    return MarkerLevel.inReadOrder(level -> level.placesOf(second));
  }

  static Optional<MarkerPlace> parse(String partitionKey) {
    Matcher parts = PARTITION_KEY.matcher(partitionKey);
    if (!parts.matches()) {
      return Optional.empty();
    }
    int shard = Integer.parseInt(parts.group(3));
    return Optional.of(
        switch (parts.group(1)) {
          case null -> new Log(shard);
          case "cancel" -> new MarkerShard(Long.parseLong(parts.group(2)), shard);
          default -> new Window(Long.parseLong(parts.group(2)), shard);
        });
  }

  /** The cancel log, in which packs are first written and then decided. */
  record Log(int shard) implements MarkerPlace {
    public static List<MarkerPlace> all() {
      return IntStream.range(0, SHARDS).<MarkerPlace>mapToObj(Log::new).toList();
    }

    /** A log item's sort key starts with the earliest due second of its markers, in this form. */
    static String sortKeyPrefix(long second) {
      return "%012d".formatted(second);
    }

    @Override
    public String partitionKey() {
      return "cancellog1#" + shard;
    }
  }

  /**
   * Collects the markers that are due within five minutes, so that each second gets few packs.
   *
   * @param start epoch seconds
   */
  record Window(long start, int shard) implements MarkerPlace {
    public static final long SECONDS = Duration.ofMinutes(5).toSeconds();

    public static long startOf(long second) {
      return second - Math.floorMod(second, SECONDS);
    }

    public static List<MarkerPlace> allOf(long second) {
      return IntStream.range(0, SHARDS)
          .<MarkerPlace>mapToObj(shard -> new Window(startOf(second), shard))
          .toList();
    }

    @Override
    public String partitionKey() {
      return "cancelwindow1#" + start + "#" + shard;
    }
  }
}
