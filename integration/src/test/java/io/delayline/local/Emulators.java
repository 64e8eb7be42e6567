package io.delayline.local;

import io.delayline.local.drill.AwsProxy;
import io.delayline.testkit.reporter.BuildReporter;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Selects the AWS backend for tests: LocalStack if Docker is available, otherwise the embedded
 * emulators. {@code -Dlocal.world=localstack|embedded} forces one. Kafka is always embedded.
 */
public final class Emulators {
  static final String PROPERTY = "local.world";
  private static final String LOCALSTACK = "localstack";
  static final String EMBEDDED = "embedded";

  private static @Nullable AwsTestBackend chosen;
  private static String failure = "";

  private Emulators() {}

  /** Starts a local environment with its own broker. */
  public static World world(Path directory) {
    AwsTestBackend aws = chosen();
    return World.start(
        WorldOptions.in(directory), aws::sqs, () -> aws.dynamo(directory.resolve("dynamodb.log")));
  }

  /** Whether tests run against LocalStack; false if no backend is available. */
  static boolean isLocalStack() {
    try {
      return chosen() instanceof LocalStackBackend;
    } catch (IllegalStateException e) {
      return false; // each test reports the failure
    }
  }

  /** As {@link AwsTestBackend#sqs()}, for contract tests that examine single responses. */
  static AwsProxy sqs() {
    return chosen().sqs().withExactResponses();
  }

  /** As {@link AwsTestBackend#dynamo}. */
  static AwsProxy dynamo(Path log) {
    return chosen().dynamo(log);
  }

  /** Selects the backend once per JVM. A failure is reported to every caller. */
  static synchronized AwsTestBackend chosen() {
    if (!failure.isEmpty()) {
      throw new IllegalStateException(failure);
    }
    if (chosen == null) {
      try {
        chosen =
            choose(
                System.getProperty(PROPERTY, ""),
                LocalStackBackend::start,
                EmbeddedBackend::new,
                BuildReporter.CONSOLE::println);
      } catch (RuntimeException e) {
        failure = String.valueOf(e.getMessage());
        throw e;
      }
    }
    return chosen;
  }

  /**
   * Selects a backend and prints the choice.
   *
   * @param requested the requested backend, or empty for automatic selection
   * @param localStack throws if LocalStack is unavailable, with a message that has no full stop
   * @throws IllegalStateException if LocalStack was requested and is unavailable
   */
  static <E> E choose(
      String requested, Supplier<E> localStack, Supplier<E> embedded, Consumer<String> print) {
    if (!Set.of("", LOCALSTACK, EMBEDDED).contains(requested)) {
      throw new IllegalArgumentException(
          "-D%s must be %s or %s, not '%s'.".formatted(PROPERTY, LOCALSTACK, EMBEDDED, requested));
    }
    String reason = "";
    if (!requested.equals(EMBEDDED)) {
      try {
        E picked = localStack.get();
        print.accept("Tests run against " + picked + ".");
        return picked;
      } catch (RuntimeException e) {
        reason = ": " + e.getMessage();
        if (requested.equals(LOCALSTACK)) {
          throw new IllegalStateException(
              "-D%s=%s is unavailable%s.".formatted(PROPERTY, LOCALSTACK, reason), e);
        }
      }
    }
    print.accept("Tests run against the embedded emulators" + reason + ".");
    return embedded.get();
  }
}
