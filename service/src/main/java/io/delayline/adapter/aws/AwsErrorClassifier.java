package io.delayline.adapter.aws;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.Set;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.ConnectionRequestTimeoutException;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.exception.AwsServiceException;

/** Classifies AWS errors as retriable, permanent or of unknown outcome. */
public final class AwsErrorClassifier {
  /** SQS returns KmsAccessDenied when a permission on the queue's KMS key is missing. */
  public static final Set<String> DENIED =
      Set.of("AccessDenied", "AccessDeniedException", "KmsAccessDenied");

  static final Set<String> BAD_CREDENTIALS =
      Set.of(
          "InvalidAccessKeyId",
          "InvalidClientTokenId",
          "InvalidSignatureException",
          "SignatureDoesNotMatch",
          "UnrecognizedClientException");

  private final String service;
  private final Set<String> senderFaults;

  /**
   * @param service the service name used in messages
   * @param senderFaults the error codes for which a retry would fail again
   */
  public AwsErrorClassifier(String service, Set<String> senderFaults) {
    this.service = service;
    this.senderFaults = Set.copyOf(senderFaults);
  }

  /** Returns the outcome of every entry of a call that threw. */
  public SendOutcome classify(AwsAction action, RuntimeException failure) {
    if (!(failure instanceof AwsServiceException serviceError)) {
      String cause = action.call() + ": " + failure.getMessage();
      return wasNeverSent(failure)
          ? SendOutcome.notApplied(cause)
          : SendOutcome.unknownOutcome(cause);
    }
    boolean refused = serviceError.isThrottlingException() || serviceError.statusCode() < 500;
    SendOutcome outcome = classifyEntry(action, code(serviceError), message(serviceError));
    return outcome instanceof SendOutcome.Retriable later && !refused
        ? SendOutcome.unknownOutcome(later.cause())
        : outcome;
  }

  /** Returns the outcome of an entry that the response lists as failed. */
  public SendOutcome classifyEntry(AwsAction action, String code, @Nullable String message) {
    String cause = action.call() + ": " + code + ": " + message;
    return senderFaults.contains(stripPrefix(code))
        ? new SendOutcome.PermanentFailure(
            new Rejection(RejectReason.UNREADABLE, service + " rejected the request: " + cause))
        : SendOutcome.notApplied(cause);
  }

  public static boolean isThrottled(RuntimeException failure) {
    return failure instanceof AwsServiceException serviceError
        && (serviceError.isThrottlingException() || isThrottle(code(failure)));
  }

  /** Also matches the SQS codes for KMS throttling, which the SDK does not recognize. */
  public static boolean isThrottle(String code) {
    return code.contains("Throttl");
  }

  public static boolean hasCode(RuntimeException failure, Set<String> codes) {
    return codes.contains(code(failure));
  }

  /** Whether no byte of the request can have reached the service. */
  private static boolean wasNeverSent(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof ConnectException
          || cause instanceof UnknownHostException
          || cause instanceof NoRouteToHostException
          || cause instanceof ConnectTimeoutException
          || cause instanceof ConnectionRequestTimeoutException) {
        return true;
      }
    }
    return false;
  }

  /** Removes the dotted prefix that the query-compatible protocol adds. */
  private static String stripPrefix(@Nullable String code) {
    return code == null ? "" : code.substring(code.lastIndexOf('.') + 1);
  }

  private static String code(RuntimeException failure) {
    if (!(failure instanceof AwsServiceException serviceError)) {
      return "";
    }
    return stripPrefix(
        serviceError.awsErrorDetails() == null ? "" : serviceError.awsErrorDetails().errorCode());
  }

  /** The error code, which the SDK's message omits, followed by that message. */
  public static String describe(RuntimeException failure) {
    String code = code(failure);
    return (code.isEmpty() ? "" : code + ": ") + failure.getMessage();
  }

  /** The service's error message, or the exception's if there is none. */
  static String message(RuntimeException failure) {
    String message =
        failure instanceof AwsServiceException serviceError
                && serviceError.awsErrorDetails() != null
            ? serviceError.awsErrorDetails().errorMessage()
            : null;
    return message == null ? String.valueOf(failure.getMessage()) : message;
  }
}
