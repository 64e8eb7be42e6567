package io.delayline.health;

import java.util.Arrays;
import java.util.regex.Pattern;

/** Suggests a fix from the error codes and messages of Kafka and AWS. The first match applies. */
enum FailureAdvice {
  OPEN_TRANSACTION("^an open transaction"),
  ENCRYPTION_KEY("Kms\\.?(AccessDenied|Disabled|Invalid|NotFound)|kms:(Decrypt|GenerateDataKey)"),
  MISSING_QUEUE("QueueDoesNotExist|NonExistentQueue"),
  MISSING("does ?not ?exist|NoSuchBucket|ResourceNotFound|UnknownTopic|not present in metadata"),
  PERMISSION("AccessDenied|AuthorizationException|not authori[sz]ed|IAM action"),
  CREDENTIALS(
      "AuthenticationException|ExpiredToken|InvalidClientTokenId|UnrecognizedClient|InvalidSignature|SignatureDoesNotMatch|(load|AWS)"
          + " credentials"),
  KAFKA_QUOTA("a Kafka quota"),
  THROTTLED(
      "Throttl|SlowDown|ThroughputExceeded|LimitExceeded|Too many connects|OverLimit|left"
          + " unprocessed"),
  REPLICAS(
      "NotEnoughReplicas|LeaderNotAvailable|NotLeader|no leader|log is corrupt|Expiring \\d+"
          + " record"),
  INVALID("TooLarge|TooLong|InvalidRecord|InvalidParameter|ValidationException"),
  UNAVAILABLE("");

  private final Pattern pattern;

  FailureAdvice(String regex) {
    this.pattern = Pattern.compile(regex, Pattern.CASE_INSENSITIVE);
  }

  static FailureAdvice of(String cause) {
    return Arrays.stream(values())
        .filter(kind -> kind.pattern.matcher(cause).find())
        .findFirst()
        .orElseThrow();
  }

  String fix(ExternalCall call) {
    return switch (this) {
      case OPEN_TRANSACTION ->
          "Later records wait until the producer commits, aborts or times out.";
      case ENCRYPTION_KEY -> "Enable the KMS key and grant kms:Decrypt and kms:GenerateDataKey.";
      case PERMISSION -> "Grant " + call.permission() + ".";
      case CREDENTIALS -> "Renew or correct the relay's credentials.";
      case MISSING_QUEUE ->
          "If the queue was deleted, run delayline recover to create it and restore its messages.";
      case MISSING -> "Create the resource or correct its name.";
      case KAFKA_QUOTA -> "Raise the relay's Kafka quota, or spread the due times.";
      case THROTTLED -> "Raise the capacity or quota, or reduce the load.";
      case REPLICAS -> "Check the topic's leaders and in-sync replicas.";
      case INVALID -> "Compare the rejected data with the resource's limits and settings.";
      case UNAVAILABLE -> "Check the service's status and the network path to it.";
    };
  }
}
