package io.delayline.adapter.aws;

import java.time.Duration;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;

/**
 * The pool size and timeouts of an AWS client.
 *
 * @param connections the maximum number of concurrent calls
 * @param attemptTimeout for calls that set no timeout of their own
 */
public record AwsClientLimits(int connections, Duration attemptTimeout) {
  public static final Duration CALL_TIMEOUT = Duration.ofSeconds(3);

  /**
   * SQS sends get a longer timeout, because retrying one that timed out can cause duplicates.
   * DynamoDB writes do not: they are idempotent or rolled back, and offset commits wait for them.
   */
  public static final Duration SEND_TIMEOUT = Duration.ofSeconds(8);

  /** Added to the SDK's call timeout, so that the attempt timeout always fires first. */
  public static final Duration MARGIN = Duration.ofMillis(500);

  public static AwsClientLimits withDefaultTimeouts(int connections) {
    return new AwsClientLimits(connections, CALL_TIMEOUT);
  }

  public static void applySendTimeout(AwsRequestOverrideConfiguration.Builder call) {
    call.apiCallAttemptTimeout(SEND_TIMEOUT).apiCallTimeout(SEND_TIMEOUT.plus(MARGIN));
  }
}
