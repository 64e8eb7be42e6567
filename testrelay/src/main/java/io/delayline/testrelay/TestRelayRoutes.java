package io.delayline.testrelay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.delayline.model.DurationFormat;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.TimeArguments;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/** The test relay's HTTP routes. Every response is a JSON object; a failure has {@code error}. */
record TestRelayRoutes(TestRelay relay) implements HttpHandler {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ADVANCE = "/clock/advance";
  private static final String RESET = "/reset";

  private record Response(int status, ObjectNode body) {
    static Response error(int status, @Nullable String message) {
      return new Response(status, JSON.createObjectNode().put("error", message));
    }
  }

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Response response = respond(exchange);
      byte[] body = (response.body() + "\n").getBytes(UTF_8);
      boolean head = exchange.getRequestMethod().equals("HEAD");
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(response.status(), head ? -1 : body.length);
      if (!head) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private Response respond(HttpExchange exchange) {
    String path = exchange.getRequestURI().getPath();
    String method =
        switch (path) {
          case ADVANCE, RESET, PurgeRoutes.ADD, PurgeRoutes.UNDO -> "POST";
          // The health routes are those of a replica, which the image's health check calls.
          case PurgeRoutes.LIST, "/clock", "/health/started", "/health/live", "/health/ready" ->
              "GET";
          default -> null;
        };
    if (method == null) {
      return Response.error(
          404,
          "There is no such route. Use GET /clock, POST /clock/advance?by=3d or POST /reset."
              + " For purges, use GET /purges, POST /purges/add or POST /purges/undo.");
    }
    if (!method.equals(exchange.getRequestMethod())) {
      exchange.getResponseHeaders().set("Allow", method);
      return Response.error(405, path + " needs the method " + method + ".");
    }
    // Any web page can make a browser send a POST request to a loopback port.
    if (method.equals("POST") && exchange.getRequestHeaders().containsKey("Origin")) {
      return Response.error(
          403, "The test relay refuses requests from web pages. Send no Origin header.");
    }
    try {
      return new Response(
          200, run(path, Objects.requireNonNullElse(exchange.getRequestURI().getRawQuery(), "")));
    } catch (IllegalArgumentException e) {
      return Response.error(400, e.getMessage());
    } catch (ConfigurationException e) {
      return Response.error(409, e.getMessage());
    } catch (ServiceUnavailableException e) {
      return Response.error(503, e.getMessage());
    } catch (KafkaException e) {
      return Response.error(503, "A Kafka request failed: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Response.error(503, "The test relay is stopping.");
    } catch (RuntimeException e) {
      return Response.error(500, "Please report this Delayline bug: " + e);
    }
  }

  private ObjectNode run(String path, String query) throws InterruptedException {
    if (path.equals(ADVANCE)) {
      Set<String> awaited = advance(query);
      ObjectNode result = clock();
      awaited.forEach(result.putArray("waitingForTopics")::add);
      return result;
    }
    if (path.startsWith(PurgeRoutes.LIST)) {
      return relay.editPurges(editor -> PurgeRoutes.run(path, query, editor));
    }
    if (path.equals(RESET) && query.contains("replay")) {
      replay(query);
    } else if (path.equals(RESET)) {
      relay.reset();
    }
    return clock();
  }

  private Set<String> advance(String query) throws InterruptedException {
    if (!query.matches("(by|to)=[^&]+")) {
      throw new IllegalArgumentException(
          "An advance needs exactly one parameter, a duration or a time: POST"
              + " /clock/advance?by=3d or POST /clock/advance?to=2040-01-01T09:00:00Z.");
    }
    String name = query.substring(0, query.indexOf('='));
    String text =
        QueryParameters.parse(query, Set.of(name), ADVANCE).getOrDefault(name, "").strip();
    return name.equals("by")
        ? relay.advance(parseDuration(text))
        : relay.advanceTo(TimeArguments.absolute(text));
  }

  private void replay(String query) throws InterruptedException {
    Map<String, String> values =
        QueryParameters.parse(
            query, Set.of("replayFrom", "replayTo"), RESET + "?replayFrom=5m&replayTo=1m");
    TestClock.Reading reading = relay.readClock();
    Instant realTime = reading.now().minus(reading.offset());
    Instant from = TimeArguments.past(values.getOrDefault("replayFrom", ""), realTime);
    Instant to = TimeArguments.past(values.getOrDefault("replayTo", ""), realTime);
    if (from.isAfter(to)) {
      throw new IllegalArgumentException(
          "replayFrom is %s, which is after replayTo, %s. Swap them.".formatted(from, to));
    }
    relay.resetAndReplay(from, to);
  }

  private ObjectNode clock() {
    TestClock.Reading reading = relay.readClock();
    return JSON.createObjectNode()
        .put("now", reading.now().toString())
        .put("epochMillis", reading.now().toEpochMilli())
        .put("offsetMillis", reading.offset().toMillis());
  }

  private static Duration parseDuration(String text) {
    return DurationFormat.parse(text)
        .orElseThrow(() ->
            new IllegalArgumentException(
                "The parameter by is %s%s; expected a non-negative duration such as %s."
                    .formatted(
                        PrintableText.quoted(text),
                        DurationFormat.mistake(text).map(", which "::concat).orElse(""),
                        DurationFormat.FORMS)));
  }
}
