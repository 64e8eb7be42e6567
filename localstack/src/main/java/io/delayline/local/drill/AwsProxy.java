package io.delayline.local.drill;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.delayline.local.AwsApi;
import io.delayline.local.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An HTTP proxy in front of an SQS or DynamoDB emulator (JSON protocol). It enforces the AWS limits
 * that emulators may ignore, adds their {@link DocumentedBehavior}, and injects {@link Fault}s.
 */
public final class AwsProxy implements AwsApi {
  /** Connection-level headers, which are not forwarded. */
  private static final Set<String> HOP_BY_HOP =
      Set.of(
          "connection",
          "content-length",
          "date",
          "expect",
          "host",
          "keep-alive",
          "upgrade",
          "transfer-encoding");

  static {
    // With Nagle's algorithm, a response sent in two writes waits 40 ms for an ACK.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    // Exceed the clients' idle limits (seconds, connections), so that clients close first.
    System.setProperty("sun.net.httpserver.idleInterval", "120");
    System.setProperty("sun.net.httpserver.maxIdleConnections", "5000");
  }

  /** A relay opens more connections at once than the default accept backlog of 50 holds. */
  private static final int BACKLOG = 1_024;

  private static final String SQS = "AWS_ENDPOINT_URL_SQS";
  private static final String DYNAMO = "AWS_ENDPOINT_URL_DYNAMODB";

  /** The header that names API and action. */
  public static final String TARGET_HEADER = "x-amz-target";

  private final URI api;
  private final String endpointVariable;
  private final LimitViolationLog violations = new LimitViolationLog();
  private final Fault limits;

  /** Runs after fault injection, so a retry does not wait for a request that a fault blocks. */
  private final Fault deduplication = new FifoDeduplicator();

  private final Runnable onClose;
  private final int port = Ports.free();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private volatile Fault fault = Fault.NONE;
  private volatile Fault behavior = new DocumentedBehavior(new Random(1));
  private @Nullable HttpServer server;
  private @Nullable ExecutorService threads;

  private AwsProxy(
      URI api,
      String endpointVariable,
      Function<LimitViolationLog, Fault> limits,
      Runnable onClose) {
    this.api = api;
    this.endpointVariable = endpointVariable;
    this.limits = limits.apply(violations);
    this.onClose = onClose;
    start();
  }

  public static AwsProxy ofDynamo(URI api) {
    return new AwsProxy(api, DYNAMO, DynamoDbLimitEnforcer::new, () -> {});
  }

  /** Starts a proxy for a DynamoDB emulator. Closing the proxy closes the emulator. */
  public static AwsProxy ofDynamo(AwsApi api) {
    return new AwsProxy(api.endpoint(), DYNAMO, DynamoDbLimitEnforcer::new, api::close);
  }

  public static AwsProxy ofSqs(URI api) {
    return new AwsProxy(api, SQS, SqsLimitEnforcer::new, () -> {});
  }

  /** Starts a proxy for an SQS emulator. Closing the proxy closes the emulator. */
  public static AwsProxy ofSqs(AwsApi api) {
    return new AwsProxy(api.endpoint(), SQS, SqsLimitEnforcer::new, api::close);
  }

  @Override
  public URI endpoint() {
    return URI.create("http://" + Ports.HOST + ":" + port);
  }

  /** The environment variable that routes a relay through this proxy. */
  public Map<String, String> environment() {
    return Map.of(endpointVariable, endpoint().toString());
  }

  /** Keeps the emulator's full batches and pages, for a test that examines single responses. */
  public AwsProxy withExactResponses() {
    behavior = Fault.NONE;
    return this;
  }

  /** Applies the fault to new requests. Requests in flight are unaffected. */
  public void fault(Fault next) {
    fault = next;
  }

  /**
   * Describes each request that broke an AWS limit, except for duplicate keys in a batch, whose
   * rejection the relay expects and handles.
   */
  @Override
  public List<String> violations() {
    return violations.all().stream()
        .filter(refusal -> !refusal.endsWith(DynamoDbLimitEnforcer.DUPLICATE_KEY))
        .toList();
  }

  /** Starts accepting connections, unless the proxy is running. */
  @Override
  public void start() {
    if (server != null) {
      return;
    }
    try {
      HttpServer starting =
          HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
      ExecutorService handling = Executors.newVirtualThreadPerTaskExecutor();
      starting.setExecutor(handling);
      starting.createContext("/", this::handle);
      starting.start();
      server = starting;
      threads = handling;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot listen on port " + port, e);
    }
  }

  /** Refuses new connections and drops open ones. */
  @Override
  public void stop() {
    if (server != null && threads != null) {
      server.stop(0);
      threads.shutdownNow();
      server = null;
    }
  }

  @Override
  public void close() {
    stop();
    client.shutdownNow();
    onClose.run();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Map<String, String> headers = forwardableHeaders(exchange.getRequestHeaders());
      String target = headers.getOrDefault(TARGET_HEADER, "");
      byte[] body = exchange.getRequestBody().readAllBytes();
      String action = target.substring(target.indexOf('.') + 1);
      Fault.Call call = new Fault.Call(action, headers, body);
      Fault.Reply reply =
          limits.answer(call, legal -> fault.answer(legal, this::forwardDeduplicated));
      reply.headers().forEach((name, value) -> exchange.getResponseHeaders().set(name, value));
      exchange.sendResponseHeaders(reply.status(), reply.body().length);
      exchange.getResponseBody().write(reply.body());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the proxy stopped; drop the connection
    }
  }

  private Fault.Reply forwardDeduplicated(Fault.Call call) throws InterruptedException {
    Fault.Api emulator = same -> PartiQlSelect.forward(same, this::forward);
    return behavior.answer(call, same -> deduplication.answer(same, emulator));
  }

  private Fault.Reply forward(Fault.Call call) throws InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(api).POST(BodyPublishers.ofByteArray(call.body()));
    call.headers().forEach(request::header);
    try {
      HttpResponse<byte[]> response = client.send(request.build(), BodyHandlers.ofByteArray());
      return new Fault.Reply(
          response.statusCode(), forwardableHeaders(response.headers().map()), response.body());
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot forward " + call.action() + " to " + api, e);
    }
  }

  private static Map<String, String> forwardableHeaders(Map<String, List<String>> headers) {
    Map<String, String> plain = new HashMap<>();
    headers.forEach((name, values) -> {
      String key = name.toLowerCase(Locale.ROOT);
      if (!HOP_BY_HOP.contains(key)) {
        plain.put(key, values.getFirst());
      }
    });
    return plain;
  }
}
