package io.delayline.ops.base;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** Runs independent table reads concurrently. */
public final class ConcurrentReads {
  public static final int MAX_READS = 32;

  private ConcurrentReads() {}

  /** Returns the results in the order of the inputs, or throws the first failure. */
  public static <T, R> List<R> map(List<T> inputs, Function<T, R> read) {
    if (inputs.size() <= 1) {
      return inputs.stream().map(read).toList();
    }
    return inputs.stream().gather(Gatherers.mapConcurrent(MAX_READS, read)).toList();
  }

  /** Like {@link #map}, for reads that store their own results. */
  public static <T> void forEach(List<T> inputs, Consumer<T> read) {
    var _ =
        map(
            inputs,
            input -> {
              read.accept(input);
              return input;
            });
  }
}
