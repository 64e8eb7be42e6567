package io.delayline.local.drill;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.local.drill.LimitViolationLog.LimitViolation;
import io.delayline.local.emulator.SqsCharacters;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rejects requests that exceed the limits in the SQS API reference, which an emulator may ignore.
 * Message attributes are not counted, because the relay sends none.
 */
final class SqsLimitEnforcer implements Fault {
  private static final int MAX_ENTRIES = 10;
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_DELAY_SECONDS = 900;
  private static final Pattern ENTRY_ID = Pattern.compile("[A-Za-z0-9_-]{1,80}");
  private static final Pattern FIFO_ID = Pattern.compile("[\\x21-\\x7E]{1,128}");

  private final LimitViolationLog violations;

  SqsLimitEnforcer(LimitViolationLog violations) {
    this.violations = violations;
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    if (call.action().endsWith("Batch")) {
      return handleBatch(call, api);
    }
    if (!call.action().equals("SendMessage")) {
      return api.answer(call);
    }
    JsonNode message = AwsBatchRequest.json(call.body());
    Optional<LimitViolation> violation = checkMessage(message);
    return violation.isPresent() ? violations.reject(call, violation.get()) : api.answer(call);
  }

  /** An invalid message fails individually; the rest of its batch is forwarded. */
  private Reply handleBatch(Call call, Api api) throws InterruptedException {
    AwsBatchRequest batch = new AwsBatchRequest(call);
    Optional<LimitViolation> whole = checkBatch(batch.entries());
    if (whole.isPresent()) {
      return violations.reject(call, whole.get());
    }
    for (int i = batch.size() - 1; i >= 0; i--) {
      Optional<LimitViolation> violation = checkMessage(batch.entries().path(i));
      if (violation.isPresent()) {
        violations.add(call, violation.get());
        batch.failPermanently(i, violation.get().code());
      }
    }
    return batch.forward(api);
  }

  private static Optional<LimitViolation> checkBatch(JsonNode entries) {
    if (entries.isEmpty()) {
      return violation("EmptyBatchRequest", "no entries");
    }
    if (entries.size() > MAX_ENTRIES) {
      return violation("TooManyEntriesInBatchRequest", entries.size() + " entries");
    }
    Set<String> ids = new HashSet<>();
    int bytes = 0;
    for (JsonNode entry : entries) {
      String id = entry.path("Id").asText();
      if (!ENTRY_ID.matcher(id).matches()) {
        return violation("InvalidBatchEntryId", "invalid entry id");
      }
      if (!ids.add(id)) {
        return violation("BatchEntryIdsNotDistinct", "entry id " + id + " twice");
      }
      bytes += bytes(entry);
    }
    return bytes > MAX_BYTES
        ? violation("BatchRequestTooLong", bytes + " bytes")
        : Optional.empty();
  }

  /** Delete and visibility entries have none of these fields, so they always pass. */
  private static Optional<LimitViolation> checkMessage(JsonNode message) {
    int delay = message.path("DelaySeconds").asInt();
    if (delay < 0 || delay > MAX_DELAY_SECONDS) {
      return violation("InvalidParameterValue", "DelaySeconds " + delay);
    }
    if (message.has("MessageBody") && !isXmlText(message.path("MessageBody").asText())) {
      return violation("InvalidMessageContents", "empty body or invalid characters");
    }
    if (bytes(message) > MAX_BYTES) {
      return violation("InvalidParameterValue", bytes(message) + " bytes");
    }
    return isValid(message, "MessageGroupId", FIFO_ID)
            && isValid(message, "MessageDeduplicationId", FIFO_ID)
        ? Optional.empty()
        : violation("InvalidParameterValue", "invalid group id or deduplication id");
  }

  private static boolean isValid(JsonNode message, String field, Pattern pattern) {
    return !message.has(field) || pattern.matcher(message.path(field).asText()).matches();
  }

  /**
   * Uses a loop, because a pattern or a stream takes a large share of the proxy's CPU time under
   * load.
   */
  private static boolean isXmlText(String body) {
    for (int i = 0; i < body.length(); ) {
      int codePoint = body.codePointAt(i);
      if (!SqsCharacters.isAllowed(codePoint)) {
        return false;
      }
      i += Character.charCount(codePoint);
    }
    return !body.isEmpty();
  }

  private static int bytes(JsonNode message) {
    return message.path("MessageBody").asText().getBytes(UTF_8).length;
  }

  private static Optional<LimitViolation> violation(String code, String reason) {
    return Optional.of(new LimitViolation(code, reason));
  }
}
