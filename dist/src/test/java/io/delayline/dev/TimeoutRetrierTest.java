package io.delayline.dev;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.ServiceUnavailableException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class TimeoutRetrierTest {
  private final List<String> warnings = new ArrayList<>();

  @Test
  void repeatsAStepUntilItNoLongerTimesOut() {
    Supplier<String> step =
        failingWith(
            new ServiceUnavailableException("slow", new TimeoutException()),
            new UncheckedIOException(new SocketTimeoutException()));

    assertThat(new TimeoutRetrier(() -> true, warnings::add).call("The setup", step))
        .isEqualTo("done");
    assertThat(warnings).hasSize(2).allMatch(line -> line.startsWith("The setup has timed out"));
  }

  @Test
  void failsAtOnceOnAnyOtherError() {
    var failure = new ServiceUnavailableException("collides", new InvalidTopicException());
    var retrier = new TimeoutRetrier(() -> true, warnings::add);

    assertThatThrownBy(() -> retrier.call("The setup", failingWith(failure))).isSameAs(failure);
  }

  @Test
  void reportsATimeoutThatMayHaveAnotherCause() {
    var failure = new TimeoutException();
    var retrier = new TimeoutRetrier(() -> false, warnings::add);

    assertThatThrownBy(() -> retrier.call("The setup", failingWith(failure))).isSameAs(failure);
  }

  private static Supplier<String> failingWith(RuntimeException... failures) {
    Queue<RuntimeException> left = new ArrayDeque<>(List.of(failures));
    return () -> {
      if (left.isEmpty()) {
        return "done";
      }
      throw left.remove();
    };
  }
}
