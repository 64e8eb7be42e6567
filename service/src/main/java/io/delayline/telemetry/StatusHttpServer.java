package io.delayline.telemetry;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves the read-only health, metrics and API routes (see docs/operator/metrics.md). Each request
 * runs on its own virtual thread.
 */
public final class StatusHttpServer implements AutoCloseable {
  /**
   * The sources of the responses. They are called for every request and must be thread-safe.
   *
   * @param whyNotStarted reasons why startup is incomplete
   * @param whyNotLive reasons why the replica is not live
   * @param whyNotReady reasons why the replica is unready
   * @param problems problems that need an operator, regardless of readiness
   * @param metrics Prometheus text
   * @param status JSON
   * @param backlog JSON
   * @param held maps a raw query to JSON, or throws {@link IllegalArgumentException} with a usage
   *     message
   */
  public record EndpointSources(
      Supplier<List<String>> whyNotStarted,
      Supplier<List<String>> whyNotLive,
      Supplier<List<String>> whyNotReady,
      Supplier<List<String>> problems,
      Supplier<String> metrics,
      Supplier<String> status,
      Supplier<String> backlog,
      UnaryOperator<String> held) {}

  /** A response, built completely before it is sent. */
  private record EndpointResponse(int code, String type, String body) {}

  private static final Logger log = LoggerFactory.getLogger(StatusHttpServer.class);

  private static final List<String> PATHS =
      List.of(
          "/health/started",
          "/health/live",
          "/health/ready",
          "/metrics",
          "/api/status",
          "/api/backlog",
          "/api/held");

  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";
  private static final String JSON = "application/json";

  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final EndpointSources endpoints;

  private StatusHttpServer(HttpServer server, EndpointSources endpoints) {
    this.server = server;
    this.endpoints = endpoints;
  }

  /**
   * Starts listening.
   *
   * @param address port 0 selects a free port
   * @throws ConfigurationException if the port cannot be bound
   */
  public static StatusHttpServer start(InetSocketAddress address, EndpointSources endpoints) {
    StatusHttpServer health = new StatusHttpServer(listen(address), endpoints);
    health.server.setExecutor(health.threads);
    health.server.createContext("/", health::handle);
    health.server.start();
    return health;
  }

  public int port() {
    return server.getAddress().getPort();
  }

  /** Stops immediately, aborting requests in progress. */
  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private static HttpServer listen(InetSocketAddress address) {
    int port = address.getPort();
    try {
      return HttpServer.create(address, 0);
    } catch (BindException e) {
      if (!address.getAddress().isAnyLocalAddress()) {
        throw new ConfigurationException(
            "Cannot listen on %s port %d: %s. Set DELAYLINE_HTTP_BIND_ADDRESS to an address of this host, and DELAYLINE_HTTP_PORT to a free port."
                .formatted(address.getHostString(), port, e.getMessage()),
            e);
      }
      throw new ConfigurationException(
          "DELAYLINE_HTTP_PORT is '%s', but that port is in use or not allowed; allowed: a free port, or 0 for any."
              .formatted(port),
          e);
    } catch (IOException e) {
      throw new ConfigurationException(
          "DELAYLINE_HTTP_PORT is '%s', but the port cannot be opened: %s. Choose another port, or 0 for any."
              .formatted(port, e.getMessage()),
          e);
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String method = exchange.getRequestMethod();
      if (method.equals("GET") || method.equals("HEAD")) {
        send(exchange, respond(exchange.getRequestURI()));
      } else {
        exchange.getResponseHeaders().set("Allow", "GET, HEAD");
        send(exchange, new EndpointResponse(405, TEXT, "only GET and HEAD\n"));
      }
    }
  }

  @SuppressWarnings("CatchingUnchecked") // a failing supplier must not stop the server
  private EndpointResponse respond(URI uri) {
    try {
      return switch (uri.getPath()) {
        case "/health/started" -> health("started", whyNotStarted(), List.of());
        case "/health/live" -> health("live", endpoints.whyNotLive().get(), List.of());
        case "/health/ready" ->
            health("ready", endpoints.whyNotReady().get(), endpoints.problems().get());
        case "/metrics" -> new EndpointResponse(200, PROMETHEUS, endpoints.metrics().get());
        case "/api/status" -> new EndpointResponse(200, JSON, endpoints.status().get());
        case "/api/backlog" -> new EndpointResponse(200, JSON, endpoints.backlog().get());
        case "/api/held" -> held(Objects.requireNonNullElse(uri.getRawQuery(), ""));
        default -> new EndpointResponse(404, TEXT, "only " + String.join(", ", PATHS) + "\n");
      };
    } catch (RuntimeException e) {
      log.warn(
          "HTTP request for {} failed. Delivery is unaffected. Please report this Delayline bug.",
          uri.getPath(),
          e);
      return new EndpointResponse(500, TEXT, "internal error; see the relay's log\n");
    }
  }

  private EndpointResponse held(String query) {
    try {
      return new EndpointResponse(200, JSON, endpoints.held().apply(query));
    } catch (IllegalArgumentException e) {
      return new EndpointResponse(400, TEXT, e.getMessage() + "\n");
    }
  }

  /** Includes liveness failures, because a dead replica must be restarted. */
  private List<String> whyNotStarted() {
    return Stream.of(endpoints.whyNotStarted(), endpoints.whyNotLive())
        .flatMap(why -> why.get().stream())
        .toList();
  }

  private static EndpointResponse health(
      String state, List<String> reasons, List<String> problems) {
    String problemLines = problems.isEmpty() ? "" : "problems:\n" + lines(problems);
    return reasons.isEmpty()
        ? new EndpointResponse(200, TEXT, state + "\n" + problemLines)
        : new EndpointResponse(503, TEXT, "not " + state + ":\n" + lines(reasons) + problemLines);
  }

  private static String lines(List<String> texts) {
    return String.join("\n", texts) + "\n";
  }

  private static void send(HttpExchange exchange, EndpointResponse response) throws IOException {
    byte[] body = response.body().getBytes(UTF_8);
    exchange.getResponseHeaders().set("Content-Type", response.type());
    exchange.getResponseHeaders().set("Cache-Control", "no-store");
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.getResponseHeaders().set("Content-Length", Integer.toString(body.length));
      exchange.sendResponseHeaders(response.code(), -1);
    } else {
      exchange.sendResponseHeaders(response.code(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
