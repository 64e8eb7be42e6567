package io.delayline.ops.console;

import io.delayline.config.Config;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.query.overview.InstallationMonitor;
import io.delayline.ops.wiring.DeadLetterWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.OverviewWiring;
import io.delayline.ops.wiring.PurgeWiring;
import io.delayline.runtime.ConfigurationException;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.javalin.http.Context;
import io.javalin.http.HttpResponseException;
import io.javalin.http.HttpStatus;
import io.javalin.util.JavalinBindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The running web console. */
public final class ConsoleServer implements AutoCloseable {
  private static final Duration RULES_TIMEOUT = Duration.ofSeconds(2);

  private static final long MAX_REQUEST_BYTES = 64 * 1024;

  private static final int TOKEN_BYTES = 16;

  private final ConsoleOptions options;
  private final String token;
  private final InstallationMonitor monitor;
  private final List<ApiRoute> routes;
  private final Javalin http;

  /** What the page needs to know about the console and its installation. */
  record Session(
      String name,
      boolean allowChanges,
      boolean showPayloads,
      boolean cancellation,
      Set<String> delayTopics,
      String table,
      long shortDelayMaxMillis,
      long leadMillis,
      @Nullable Long horizonMillis) {}

  private ConsoleServer(InstallationPorts ports, ConsoleOptions options) {
    this.options = options;
    token = options.token().orElseGet(ConsoleServer::createToken);
    monitor = OverviewWiring.startMonitor(ports, options.replicas());
    var changes = new ConsoleAuditLog(System.out);
    var schedule = new ScheduleApi(ports, monitor, options.replicaRate());
    var messages = new MessageApi(ports, options.showPayloads(), changes);
    var series = new SeriesApi(ports, changes);
    var deadLetters =
        new DeadLetterApi(
            DeadLetterWiring.query(ports),
            DeadLetterWiring.actions(ports),
            options.showPayloads(),
            changes);
    routes =
        List.of(
            ApiRoute.query("/api/session", _ -> session(ports)),
            ApiRoute.query(
                "/api/topics", _ -> TargetTopics.read(ports.cluster(), ports.own().config())),
            ApiRoute.query("/api/names", request -> NameCheck.of(ports, request)),
            ApiRoute.query("/api/time", TimePreview::of),
            ApiRoute.query("/api/overview", _ -> monitor.overview()),
            ApiRoute.query("/api/purges", _ -> PurgeWiring.editor(ports).list()),
            ApiRoute.query("/api/schedule", schedule::histogram),
            ApiRoute.query("/api/schedule/bursts", _ -> schedule.bursts()),
            ApiRoute.query("/api/schedule/overdue", schedule::overdue),
            ApiRoute.query("/api/schedule/messages", schedule::messages),
            ApiRoute.query("/api/series", series::list),
            ApiRoute.query("/api/series/details", series::show),
            ApiRoute.change("/api/series/stop", series::stop),
            ApiRoute.query("/api/messages", messages::find),
            ApiRoute.change("/api/messages", messages::send),
            ApiRoute.change("/api/messages/cancel", messages::cancel),
            ApiRoute.change("/api/messages/reschedule", messages::reschedule),
            ApiRoute.query("/api/dead-letters", deadLetters::list),
            ApiRoute.query("/api/dead-letters/record", deadLetters::show),
            ApiRoute.query("/api/dead-letters/warnings", deadLetters::warnings),
            ApiRoute.query("/api/dead-letters/resend", _ -> deadLetters.resendStatus()),
            ApiRoute.change("/api/dead-letters/resend", deadLetters::resend),
            ApiRoute.change("/api/dead-letters/dismiss", deadLetters::dismiss));
    http = Javalin.create(this::configure);
  }

  /**
   * Starts listening, whether or not the installation is reachable. The caller closes the ports.
   *
   * @throws ConfigurationException if the address cannot be bound
   */
  public static ConsoleServer start(InstallationPorts ports, ConsoleOptions options) {
    var server = new ConsoleServer(ports, options);
    InetSocketAddress address = options.address();
    try {
      server.http.start(address.getAddress().getHostAddress(), address.getPort());
      return server;
    } catch (JavalinBindException e) {
      server.close();
      throw new ConfigurationException(
          "The console cannot listen on %s port %d. Choose another --port or --bind"
              .formatted(address.getHostString(), address.getPort()),
          e);
    }
  }

  /**
   * Returns the address for a browser on this machine. A created token is in its fragment, which
   * browsers send neither in a request nor in a referrer. A given token outlives the process, and
   * is left out.
   */
  public URI uri() {
    InetAddress address = options.address().getAddress();
    String host = address.isAnyLocalAddress() ? "localhost" : address.getHostAddress();
    String fragment = options.token().isEmpty() ? "/#token=" + token : "";
    return URI.create(
        "http://%s:%d%s"
            .formatted(host.contains(":") ? "[" + host + "]" : host, http.port(), fragment));
  }

  /** Returns the bearer token that API requests must carry. */
  public String token() {
    return token;
  }

  private static String createToken() {
    byte[] bytes = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  List<ApiRoute> routes() {
    return routes;
  }

  private void configure(JavalinConfig config) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.http.maxRequestSize = MAX_REQUEST_BYTES;
    config.http.prefer405over404 = true;
    var guard = new RequestGuard(options, token);
    config.routes.before(guard::checkAnyRequest);
    for (ApiRoute route : routes) {
      config.routes.addHttpHandler(
          route.method(),
          route.path(),
          request -> {
            guard.checkApiRequest(request);
            JsonResponses.send(request, route.operation().apply(ApiRequest.of(request)));
          });
    }
    StaticPages.addTo(config.routes);
    config.routes.exception(HttpResponseException.class, ConsoleServer::sendRefusal);
    config.routes.exception(Exception.class, JsonResponses::sendError);
  }

  private static void sendRefusal(HttpResponseException refusal, Context request) {
    boolean wantsPage = String.valueOf(request.header("Accept")).contains("text/html");
    if (refusal.getStatus() == HttpStatus.NOT_FOUND.getCode()
        && wantsPage
        && !request.path().startsWith("/api/")) {
      StaticPages.sendNotFound(request);
    } else {
      JsonResponses.sendError(refusal, request);
    }
  }

  private Session session(InstallationPorts ports) {
    Config config = ports.own().config();
    // The Terraform module gives both the installation's name.
    String table = config.parking().table();
    String group = config.topics().groupId();
    Optional<SettingsTimeline> replicas = replicaSettings(ports);
    return new Session(
        table.equals(group) ? table : table + " / " + group,
        options.allowChanges(),
        options.showPayloads(),
        replicas.map(it -> it.config().cancellation().mode().acceptsCancels()).orElse(true),
        config.topics().delayTopics(),
        config.parking().table(),
        config.shortDelay().shortDelayMax().toMillis(),
        config.shortDelay().lead().toMillis(),
        replicas
            .filter(it -> it.warning().isEmpty())
            .map(it -> it.config().rules().horizon().toMillis())
            .orElse(null));
  }

  /** The page must load without the table. A change is then refused only when it is tried. */
  private static Optional<SettingsTimeline> replicaSettings(InstallationPorts ports) {
    return CompletableFuture.supplyAsync(
            () -> Optional.of(ports.readSettings()), Thread::startVirtualThread)
        .completeOnTimeout(Optional.empty(), RULES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }

  @Override
  public void close() {
    http.stop();
    monitor.close();
  }
}
