package io.delayline.ops.console;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.SignedDurationException;
import io.delayline.ops.source.KafkaFailures;
import io.delayline.runtime.ConfigurationException;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the API's results and errors. */
final class JsonResponses {
  private static final Logger log = LoggerFactory.getLogger(JsonResponses.class);
  private static final JsonMapper JSON =
      QueryJson.MAPPER
          .copy()
          .rebuild()
          .addModule(new SimpleModule().addSerializer(String.class, new TruncatingSerializer()))
          .build();

  private JsonResponses() {}

  static void send(Context request, Object result) {
    try {
      request.contentType("application/json").result(JSON.writeValueAsBytes(result));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  static void sendError(Exception failure, Context request) {
    int status =
        switch (failure) {
          case HttpResponseException refusal -> refusal.getStatus();
          case IllegalArgumentException _ -> 400;
          case ServiceUnavailableException _, ConfigurationException _ -> 503;
          case RuntimeException e when KafkaFailures.includes(e) -> 503;
          default -> {
            log.error(
                "The console request {} failed", PrintableText.quoted(request.path()), failure);
            yield 500;
          }
        };
    send(
        request.status(status),
        failure instanceof SignedDurationException signed
            ? Map.of("error", describe(failure), "suggestions", signed.suggestions())
            : Map.of("error", describe(failure)));
  }

  static String describe(Exception failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), failure.toString());
    String text = KafkaFailures.includes(failure) ? "A Kafka request failed: " + message : message;
    return KafkaProblems.explain(failure).orElse(text);
  }

  /** Bounds a response, because a record's value can have 16 MiB. */
  private static final class TruncatingSerializer extends JsonSerializer<String> {
    private static final int MAX_LENGTH = 64 * 1024;

    @Override
    public void serialize(String text, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeString(
          text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + "… (truncated)");
    }
  }
}
