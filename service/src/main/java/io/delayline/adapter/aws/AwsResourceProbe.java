package io.delayline.adapter.aws;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.resilience.CallRetrier;
import io.delayline.runtime.ConfigurationException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/**
 * Calls an AWS resource and translates failures into messages for the operator.
 *
 * @param resource the resource, such as {@code queue 'delay'}
 * @param notFoundCodes the error codes that mean the resource does not exist
 */
public record AwsResourceProbe(
    AwsCallMetrics meters, String resource, String region, Set<String> notFoundCodes) {
  private static final int SERVER_ERROR = 500;

  /**
   * Makes an idempotent call, and retries it for a few seconds. A new client's first call often
   * times out, because it also loads classes and credentials.
   *
   * @throws ConfigurationException if retrying cannot help
   * @throws ServiceUnavailableException if no attempt succeeded
   */
  public <T> T call(AwsAction action, Supplier<T> call) {
    return CallRetrier.forCommand(() -> callOnce(action, call));
  }

  /**
   * A call that changes nothing.
   *
   * @param expectedErrors the codes that the call provokes on purpose. They count as a success,
   *     because AWS sends them only after it has authorized the call.
   */
  public record TrialCall(AwsAction action, Set<String> expectedErrors, Supplier<?> call) {
    /** A call that must succeed. */
    public TrialCall(AwsAction action, Supplier<?> call) {
      this(action, Set.of(), call);
    }
  }

  /**
   * Returns one message for each trial call that is denied, or refused in any unexpected way.
   *
   * @throws ServiceUnavailableException if the service is unavailable
   */
  public List<String> missingPermissions(List<TrialCall> trials) {
    return trials.stream().flatMap(trial -> refusal(trial).stream()).toList();
  }

  private Optional<String> refusal(TrialCall trial) {
    try {
      call(trial.action(), () -> attempt(trial));
      return Optional.empty();
    } catch (ConfigurationException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    } catch (ServiceUnavailableException e) {
      if (e.getCause() instanceof AwsServiceException response
          && response.statusCode() < SERVER_ERROR
          && !AwsErrorClassifier.isThrottled(response)) {
        return Optional.of(describeRefusal(trial.action(), response));
      }
      throw e;
    }
  }

  private static boolean attempt(TrialCall trial) {
    try {
      var _ = trial.call().get();
    } catch (AwsServiceException e) {
      if (!AwsErrorClassifier.hasCode(e, trial.expectedErrors())) {
        throw e;
      }
    }
    return true;
  }

  private String describeRefusal(AwsAction action, AwsServiceException response) {
    Optional<String> code =
        Optional.ofNullable(response.awsErrorDetails()).map(AwsErrorDetails::errorCode);
    String fix =
        code.filter(name -> name.toUpperCase(Locale.ROOT).startsWith("KMS")).isPresent()
            ? "Enable its KMS key, and allow these credentials to use the key."
            : "Check its policy and its encryption, the credentials, and any VPC endpoint or proxy"
                + " on the way.";
    return "The %s refuses %s with HTTP status %d%s. %s"
        .formatted(
            resource,
            action.permission(),
            response.statusCode(),
            code.map(name -> ", " + name + ": " + AwsErrorClassifier.message(response))
                .orElse(" and no error code"),
            fix);
  }

  /** Like {@link #call}, without retries. */
  public <T> T callOnce(AwsAction action, Supplier<T> call) {
    meters.called(action);
    try {
      return call.get();
    } catch (RuntimeException e) {
      meters.failed(action, e);
      throw translate(action, e);
    }
  }

  private RuntimeException translate(AwsAction action, RuntimeException e) {
    if (AwsErrorClassifier.hasCode(e, notFoundCodes)) {
      return new ConfigurationException(
          "There is no "
              + resource
              + " in the region "
              + region
              + " for these credentials. Create it, or correct its name in the DELAYLINE settings"
              + " or AWS_REGION.",
          e);
    }
    if (AwsErrorClassifier.hasCode(e, AwsErrorClassifier.DENIED)) {
      return new ConfigurationException(
          "The IAM action %s on the %s is not allowed: %s. Add the action to the IAM policy of these credentials."
              .formatted(action.permission(), resource, AwsErrorClassifier.message(e)),
          e);
    }
    if (AwsErrorClassifier.hasCode(e, AwsErrorClassifier.BAD_CREDENTIALS)) {
      return new ConfigurationException(
          "The AWS credentials are not accepted: "
              + e.getMessage()
              + ". Renew them, or check AWS_PROFILE and the task role.",
          e);
    }
    return new ServiceUnavailableException(
        "The " + resource + " is unavailable: " + AwsErrorClassifier.describe(e), e);
  }
}
