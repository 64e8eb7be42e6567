package io.delayline.ops.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.delayline.config.ConfigSources;
import io.delayline.ops.wiring.InstallationPorts;
import io.javalin.http.HandlerType;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The HTTP layer, in front of an installation that never responds. src/test/browser has the rest.
 */
class ConsoleServerTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final InetSocketAddress LOOPBACK = ConsoleOptions.local(0).address();
  private static final String HOST = "Host: localhost";
  private static final String JSON = "Content-Type: application/json";
  private static final String BEARER = "Authorization: Bearer " + TOKEN;

  private static Properties originalProperties;
  private static ServerSocket silentAws;
  private static InstallationPorts ports;
  private static ConsoleServer open;
  private static ConsoleServer restricted;

  @BeforeAll
  static void start() throws IOException {
    silentAws = new ServerSocket(0, 0, LOOPBACK.getAddress());
    String endpoint = "http://127.0.0.1:" + silentAws.getLocalPort();
    originalProperties = (Properties) System.getProperties().clone();
    System.getProperties().keySet().removeIf(name -> name.toString().startsWith("aws."));
    ConfigSources.configureAwsSdk(
        Map.of(
            "AWS_REGION",
            "us-east-1",
            "AWS_ACCESS_KEY_ID",
            "test",
            "AWS_SECRET_ACCESS_KEY",
            "test",
            "AWS_ENDPOINT_URL_SQS",
            endpoint,
            "AWS_ENDPOINT_URL_DYNAMODB",
            endpoint));
    ports = InstallationPorts.open(Map.of());
    open = ConsoleServer.start(ports, ConsoleOptions.local(0));
    restricted = ConsoleServer.start(ports, readOnly(LOOPBACK, Optional.of(TOKEN)));
  }

  @AfterAll
  static void stop() throws IOException {
    open.close();
    restricted.close();
    silentAws.close();
    ports.close();
    System.setProperties(originalProperties);
  }

  @Test
  void openApiDocumentsExactlyTheRoutes() throws IOException {
    JsonNode paths =
        new YAMLMapper()
            .readTree(call(open, "GET /openapi.yaml", "", HOST).split("\r\n\r\n", 2)[1])
            .path("paths");
    List<String> documented = new ArrayList<>();
    paths.forEachEntry((path, methods) ->
        methods.forEachEntry(
            (method, _) -> documented.add(method.toUpperCase(Locale.ROOT) + " " + path)));

    assertThat(open.routes())
        .map(ConsoleServerTest::line)
        .containsExactlyInAnyOrderElementsOf(documented);
  }

  @Test
  void everyRouteNeedsTheTokenAndEveryChangeNeedsPermission() throws IOException {
    for (ApiRoute route : restricted.routes()) {
      assertThat(call(restricted, line(route), "", HOST)).startsWith("401");
      assertThat(call(restricted, line(route), "", HOST, BEARER + "0")).startsWith("401");
      if (route.method().equals(HandlerType.POST)) {
        assertThat(call(restricted, line(route), "{}", HOST, JSON, BEARER))
            .startsWith("403")
            .contains("--allow-changes");
        assertThat(call(open, line(route), "{}", HOST, "Content-Type: text/plain", bearer(open)))
            .startsWith("415");
      }
    }
  }

  @Test
  void createsATokenByDefaultAndPrintsOnlyThatOne() throws IOException {
    for (ApiRoute route : open.routes()) {
      assertThat(call(open, line(route), "{}", HOST, JSON)).startsWith("401");
    }
    assertThat(open.uri().getFragment()).matches("token=\\p{XDigit}{32}").endsWith(open.token());
    assertThat(call(open, "GET /", "", HOST)).startsWith("200").doesNotContain(open.token());
    assertThat(restricted.uri().toString()).doesNotContain(TOKEN);
    try (var next = ConsoleServer.start(ports, ConsoleOptions.local(0))) {
      assertThat(next.token()).isNotEqualTo(open.token());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:1, Origin: http://localhost:1, 200",
    "[::1]:1, Sec-Fetch-Site: none, 200",
    "console.test, Origin: https://console.test, 200",
    "localhost.other.test, Accept: */*, 403",
    "127.0.0.1.other.test, Accept: */*, 403",
    "localhost:1, Origin: http://localhost:2, 403",
    "localhost, Origin: null, 403",
    "localhost, Sec-Fetch-Site: same-site, 403"
  })
  void checksHostAndOrigin(String host, String header, String status) throws IOException {
    assertThat(call(restricted, "GET /api/session", "", "Host: " + host, header, BEARER))
        .startsWith(status)
        .contains("Content-Security-Policy: default-src 'none'");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          GET /api/overview                | ''               | 200 | health
          GET /assets/vendor/preact.js     | ''               | 200 | text/javascript
          GET /assets/vendor/uplot.js      | ''               | 200 | text/javascript
          GET /assets/..%2Flogback.xml     | ''               | 404 | no such file
          GET /api/dead-letters            | ''               | 503 | BOOTSTRAP_SERVERS
          GET /api/dead-letters?limit=201  | ''               | 400 | 1 to 200
          GET /api/schedule?from=x&to=1d   | ''               | 400 | is not a time
          GET /api/time?text=2h&due=5h     | ''               | 200 | 2 h from now, 3 h earlier
          GET /api/time?text=10            | ''               | 400 | has no unit
          GET /api/time?text=%2B2h         | ''               | 400 | [{"text":"2h","meaning":"2h from now"}]
          GET /api/session                 | ''               | 200 | "horizonMillis":null
          GET /api/time?text=2h&countsBack=true | ''          | 200 | 2 h ago
          POST /api/messages               | {"topic": "a", "due": "2020-01-01T00:00:00Z"} | 400 | Deliver now
          POST /api/messages/reschedule    | {"topic": "a", "id": "b", "to": "2020-01-01T00:00:00Z"} | 400 | Deliver now
          POST /api/dead-letters/resend    | {"until": "0s", "newDue": "2020-01-01T00:00:00Z"} | 400 | Deliver now
          POST /api/messages/cancel        | [1]              | 400 | JSON object
          POST /api/dead-letters/resend    | {}               | 400 | until
          POST /api/dead-letters/resend    | {"topic": "a"}   | 400 | is unknown
          POST /api/dead-letters/dismiss   | {"code": "A"}    | 400 | until
          POST /api/dead-letters/dismiss   | {"topic": "a"}   | 400 | is unknown
          POST /api/dead-letters/dismiss   | {"until": "0s", "undo": "yes"} | 400 | true or false
          """)
  void responds(String line, String body, String status, String text) throws IOException {
    assertThat(call(open, line, body, HOST, JSON, bearer(open))).startsWith(status).contains(text);
  }

  @ParameterizedTest
  @CsvSource({
    "/shedule, Page not found",
    "/manual/none.md, Page not found",
    "/api/none, \"error\""
  })
  void aBrowserGetsAPageForAnUnknownAddress(String path, String text) throws IOException {
    assertThat(call(open, "GET " + path, "", HOST, "Accept: text/html"))
        .startsWith("404")
        .contains(text);
  }

  @Test
  void refusesALargeBody() throws IOException {
    assertThat(call(open, "POST /api/messages", " ".repeat(65_537), HOST, JSON, bearer(open)))
        .startsWith("413");
  }

  @ParameterizedTest
  @CsvSource({"65536, 400", "65537, 413"})
  void limitsAChunkedBody(int bytes, String status) throws IOException {
    String headers =
        String.join(
            "\r\n", HOST, JSON, bearer(open), "Transfer-Encoding: chunked", "Connection: close");
    String request =
        "POST /api/messages HTTP/1.1\r\n%s\r\n\r\n%x\r\n%s\r\n0\r\n\r\n"
            .formatted(headers, bytes, " ".repeat(bytes));
    assertThat(exchange(open, request)).startsWith(status);
  }

  @Test
  void otherAddressesNeedALongToken() {
    var wildcard = new InetSocketAddress(0);
    assertThatThrownBy(() -> readOnly(wildcard, Optional.empty()))
        .hasMessageContaining("needs a token");
    assertThatThrownBy(() -> readOnly(wildcard, Optional.of(""))).hasMessageContaining("16 to");
  }

  private static ConsoleOptions readOnly(InetSocketAddress address, Optional<String> token) {
    return new ConsoleOptions(address, token, List.of("console.test"), false, false, List.of(), 1);
  }

  private static String bearer(ConsoleServer server) {
    return "Authorization: Bearer " + server.token();
  }

  private static String line(ApiRoute route) {
    return route.method().name() + " " + route.path();
  }

  /** Returns the response from its status code on. HttpClient cannot set the Host header. */
  private static String call(ConsoleServer server, String line, String body, String... headers)
      throws IOException {
    return exchange(
        server,
        "%s HTTP/1.0\r\n%s\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(line, String.join("\r\n", headers), body.length(), body));
  }

  private static String exchange(ConsoleServer server, String request) throws IOException {
    try (var socket = new Socket(LOOPBACK.getAddress(), server.uri().getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8).split(" ", 2)[1];
    }
  }
}
