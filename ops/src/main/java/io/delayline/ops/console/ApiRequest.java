package io.delayline.ops.console;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.base.NewDueTime;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.TimeArguments;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a request, from the query of a GET or the JSON object of a POST. All methods
 * throw {@link IllegalArgumentException} for an invalid parameter.
 *
 * @param client the caller's IP address
 */
record ApiRequest(String client, Map<String, String> parameters) {
  private static final int DEFAULT_PAGE_SIZE = 25;
  private static final int MAX_PAGE_SIZE = 200;
  private static final String BODY_FORMAT = "The request body must be a JSON object of strings.";

  static ApiRequest of(Context request) {
    Map<String, String> parameters = new TreeMap<>();
    if (request.method().equals(HandlerType.POST)) {
      parseBody(request.body()).forEachEntry((name, value) -> parameters.put(name, value.asText()));
    } else {
      request
          .queryParamMap()
          .forEach((name, values) -> values.forEach(value -> parameters.put(name, value)));
    }
    return new ApiRequest(request.ip(), parameters);
  }

  private static JsonNode parseBody(String body) {
    try {
      JsonNode json = QueryJson.MAPPER.readTree(body);
      if (json.isObject() && json.valueStream().allMatch(JsonNode::isTextual)) {
        return json;
      }
      throw new IllegalArgumentException(BODY_FORMAT);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(BODY_FORMAT, e);
    }
  }

  /** Rejects all other parameters, because a misspelled filter would widen a change. */
  void allowOnly(String... names) {
    for (String name : parameters.keySet()) {
      if (!List.of(names).contains(name)) {
        throw new IllegalArgumentException(
            "The parameter %s is unknown; allowed: %s."
                .formatted(PrintableText.quoted(name), String.join(", ", names)));
      }
    }
  }

  Optional<String> optional(String name) {
    return Optional.ofNullable(parameters.get(name));
  }

  String required(String name) {
    return optional(name)
        .filter(value -> !value.isEmpty())
        .orElseThrow(
            () -> new IllegalArgumentException("The parameter '" + name + "' is required."));
  }

  /** Parses a timestamp, or a duration from now. */
  Instant time(String name) {
    return TimeArguments.future(required(name).strip(), Instant.now());
  }

  Optional<Instant> optionalTime(String name) {
    return optional(name).map(_ -> time(name));
  }

  /** Parses the due time of a change. One that is past needs the parameter {@code deliverNow}. */
  Instant newDue(String name, @Nullable Instant present) {
    return NewDueTime.parse(required(name).strip(), present, Instant.now())
        .confirmed(flag("deliverNow"), "choose Deliver now (deliverNow in the API)");
  }

  boolean flag(String name) {
    String value = optional(name).orElse("false");
    if (!List.of("true", "false").contains(value)) {
      throw new IllegalArgumentException("The parameter '" + name + "' must be true or false.");
    }
    return value.equals("true");
  }

  RecordOrigin position(String name) {
    return RecordOrigin.parse(required(name).strip())
        .orElseThrow(() -> invalid(name, "TOPIC-PARTITION-OFFSET, such as delay-3-1781"));
  }

  int number(String name, int defaultValue, int max) {
    String text = optional(name).orElse(String.valueOf(defaultValue));
    if (!text.matches("[1-9]\\d{0,8}") || Integer.parseInt(text) > max) {
      throw invalid(name, "1 to " + max);
    }
    return Integer.parseInt(text);
  }

  int pageSize() {
    return number("limit", DEFAULT_PAGE_SIZE, MAX_PAGE_SIZE);
  }

  @Nullable String cursor() {
    return parameters.get("cursor");
  }

  private IllegalArgumentException invalid(String name, String allowed) {
    return new IllegalArgumentException(
        "The %s is %s; allowed: %s."
            .formatted(name, PrintableText.quoted(required(name)), allowed));
  }
}
