package io.delayline.dev;

import io.delayline.adapter.kafka.KafkaProblems;
import java.net.SocketTimeoutException;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * Repeats a step of the start that has timed out. The broker and the emulators run on this machine,
 * so a timeout means only that the machine is busy.
 *
 * @param mayRepeat is false if a timeout can have another cause, or the environment is stopping
 * @param warnings receives a line for each repetition
 */
record TimeoutRetrier(BooleanSupplier mayRepeat, Consumer<String> warnings) {
  <T> T call(String name, Supplier<T> step) {
    while (true) {
      try {
        return step.get();
      } catch (RuntimeException e) {
        if (!isTimeout(e) || !mayRepeat.getAsBoolean()) {
          throw e;
        }
        warnings.accept(name + " has timed out, probably on a busy machine. Trying again.");
      }
    }
  }

  void run(String name, Runnable step) {
    call(
        name,
        () -> {
          step.run();
          return true;
        });
  }

  private static boolean isTimeout(RuntimeException failure) {
    return Stream.<Throwable>iterate(failure, Objects::nonNull, Throwable::getCause)
        .anyMatch(error ->
            error instanceof TimeoutException
                || error instanceof SocketTimeoutException
                || error instanceof java.util.concurrent.TimeoutException
                || isReportedTimeout(String.valueOf(error.getMessage())));
  }

  /** The setup reports these timeouts in its own words. */
  private static boolean isReportedTimeout(String message) {
    return message.contains(KafkaProblems.UNREACHABLE) || message.contains("Kafka created topic");
  }
}
