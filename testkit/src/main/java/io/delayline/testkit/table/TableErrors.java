package io.delayline.testkit.table;

import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.exception.ApiCallTimeoutException;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.InternalServerErrorException;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.dynamodb.model.ResourceNotFoundException;

/** Builds DynamoDB's error responses. They have no stack traces, which would slow a simulation. */
public final class TableErrors {
  /** The message of the validation error for a batch with two entries for one key. */
  public static final String REPEATED_KEY = "the batch repeats a key";

  private static final int BAD_REQUEST = 400;
  private static final int SERVER_ERROR = 500;

  private TableErrors() {}

  public static AwsServiceException invalid(String message) {
    return error(DynamoDbException.builder(), BAD_REQUEST, "ValidationException", message);
  }

  public static AwsServiceException denied() {
    return error(DynamoDbException.builder(), BAD_REQUEST, "AccessDeniedException", "denied");
  }

  public static AwsServiceException throttled() {
    return error(
        ProvisionedThroughputExceededException.builder(),
        BAD_REQUEST,
        "ProvisionedThroughputExceededException",
        "throttled");
  }

  public static AwsServiceException serverError() {
    return error(
        InternalServerErrorException.builder(), SERVER_ERROR, "InternalServerError", "failed");
  }

  /** The request may have taken effect. */
  public static SdkClientException timedOut() {
    return ApiCallTimeoutException.builder().message("timed out").writableStackTrace(false).build();
  }

  static AwsServiceException conditionFailed() {
    return error(
        ConditionalCheckFailedException.builder(),
        BAD_REQUEST,
        "ConditionalCheckFailedException",
        "the condition does not hold");
  }

  static AwsServiceException missingTable(String name) {
    return error(
        ResourceNotFoundException.builder(),
        BAD_REQUEST,
        "ResourceNotFoundException",
        "there is no table " + name);
  }

  static AssertionError unsupported(String what) {
    return new AssertionError(
        "The in-memory table does not support "
            + what
            + ". Add it as the DynamoDB documentation describes it.");
  }

  private static AwsServiceException error(
      DynamoDbException.Builder type, int status, String code, String message) {
    return type.statusCode(status)
        .awsErrorDetails(AwsErrorDetails.builder().errorCode(code).errorMessage(message).build())
        .message(message)
        .writableStackTrace(false)
        .build();
  }
}
