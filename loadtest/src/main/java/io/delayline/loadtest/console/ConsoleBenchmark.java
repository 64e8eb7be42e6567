package io.delayline.loadtest.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.config.ConfigSources;
import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.local.drill.Site;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.console.ConsoleOptions;
import io.delayline.ops.console.ConsoleServer;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code loadtest/console}: measures how long each console view waits for its data. */
@Command(
    name = "loadtest/console",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Fills a local installation, then measures the response time and the DynamoDB reads of the"
            + " request behind each console view.%n",
    footer = {"", "Exit codes: 0 every view had data within 2 s, 1 otherwise, 2 invalid usage."})
public final class ConsoleBenchmark implements Callable<Integer> {
  private static final long GOAL_MILLIS = 2_000;
  private static final int REPETITIONS = 3;
  private static final Duration LOAD_TIMEOUT = Duration.ofMinutes(10);

  @Option(
      names = "--parked",
      paramLabel = "N",
      description = "Parked records. Default: ${DEFAULT-VALUE}.")
  private int parked = 200_000;

  @Option(
      names = "--dead-letters",
      paramLabel = "N",
      description = "Dead letters. Default: ${DEFAULT-VALUE}.")
  private int deadLetters = 10_000;

  /** A view's request, and the JSON pointer to data that the response must have. */
  private record ViewRequest(String name, String path, String data) {}

  public static void main(String[] arguments) {
    CommandRunner.runAndExit(new ConsoleBenchmark(), arguments);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (parked < 100 || deadLetters < 1) {
      throw new IllegalArgumentException("Use at least 100 parked records and one dead letter.");
    }
    try (var testbed = LocalTestbed.forLoadTests(Duration.ZERO);
        Site site = Site.in(testbed.world(), "console")) {
      var dataset =
          new ConsoleDataset(
              site,
              site.target("orders", 4),
              Instant.now().plus(Duration.ofHours(2)).truncatedTo(ChronoUnit.HOURS));
      Map<String, String> settings = new HashMap<>(site.environment());
      settings.put("DELAYLINE_CANCEL", "on");
      settings.put("DELAYLINE_ID_INDEX", dataset.target());
      settings.put("DELAYLINE_EVENTS_TOPIC", site.target("events", 4));
      settings.put("DELAYLINE_HISTORY", "on");
      site.awaitServing(List.of(site.start(settings)));
      ConfigSources.configureAwsSdk(settings);
      try (var ports = InstallationPorts.open(settings)) {
        load(dataset, ports);
        return measureAll(views(dataset), ports) ? 0 : 1;
      }
    }
  }

  private void load(ConsoleDataset dataset, InstallationPorts ports) {
    try (var _ = ProgressReporter.start("Parking %,d records".formatted(parked))) {
      dataset.send(parked, deadLetters);
      Awaitility.await("all records are stored and counted")
          .atMost(LOAD_TIMEOUT)
          .pollInterval(Duration.ofSeconds(2))
          .until(() ->
              PendingWiring.backlog(ports).laggingPartitions().isEmpty()
                  && counted(ports) >= parked);
    }
  }

  private static long counted(InstallationPorts ports) {
    return ports.table().stores().backlog().read(0, Long.MAX_VALUE).stream()
        .mapToLong(BacklogMinute::records)
        .sum();
  }

  private static List<ViewRequest> views(ConsoleDataset dataset) {
    String month = range(dataset.start(), Duration.ofDays(30));
    return List.of(
        new ViewRequest("Overview", "overview", "/replicas/value/0"),
        new ViewRequest(
            "Schedule, month", "schedule?stepMinutes=1440&" + month, "/buckets/2/peakMinute"),
        new ViewRequest(
            "Schedule, hour",
            "schedule?stepMinutes=1&" + range(dataset.burst(), Duration.ofHours(1)),
            "/buckets/0/peakMinute"),
        new ViewRequest("Schedule, bursts", "schedule/bursts", "/bursts"),
        new ViewRequest("Messages, scattered", "schedule/messages?" + month, "/messages/0"),
        new ViewRequest(
            "Messages, burst",
            "schedule/messages?" + range(dataset.burst(), Duration.ofMinutes(1)),
            "/messages/0"),
        new ViewRequest(
            "Message by id",
            "messages?id=order-0&topic=" + dataset.target(),
            "/messages/0/evidence/row"),
        new ViewRequest("Dead letters", "dead-letters", "/letters/0"));
  }

  private static String range(Instant from, Duration length) {
    return "from=" + from + "&to=" + from.plus(length);
  }

  private static boolean measureAll(List<ViewRequest> views, InstallationPorts ports)
      throws IOException, InterruptedException {
    System.out.printf(
        "%-20s %10s %10s %8s %8s %11s%n",
        "view", "best ms", "worst ms", "of goal", "reads", "read units");
    boolean passed = true;
    try (var console = ConsoleServer.start(ports, ConsoleOptions.local(0));
        var http = HttpClient.newHttpClient()) {
      for (ViewRequest view : views) {
        double calls = total(ports, MeterNames.DYNAMODB_CALLS);
        double units = total(ports, MeterNames.DYNAMODB_READ_UNITS);
        var millis = new LongSummaryStatistics();
        for (int i = 0; i < REPETITIONS; i++) {
          millis.accept(timeToData(http, console, view).toMillis());
        }
        System.out.printf(
            "%-20s %,10d %,10d %8.2f %8.0f %11.1f%n",
            view.name(),
            millis.getMin(),
            millis.getMax(),
            (double) millis.getMax() / GOAL_MILLIS,
            (total(ports, MeterNames.DYNAMODB_CALLS) - calls) / REPETITIONS,
            (total(ports, MeterNames.DYNAMODB_READ_UNITS) - units) / REPETITIONS);
        passed &= millis.getMax() <= GOAL_MILLIS;
      }
    }
    return passed;
  }

  /**
   * Repeats the request until it has data, because the overview's panels load in the background.
   */
  private static Duration timeToData(HttpClient http, ConsoleServer console, ViewRequest view)
      throws IOException, InterruptedException {
    Deadline deadline = Deadline.after(Duration.ofSeconds(30));
    HttpRequest request =
        HttpRequest.newBuilder(console.uri().resolve("/api/" + view.path()))
            .header("Authorization", "Bearer " + console.token())
            .timeout(deadline.limit())
            .build();
    while (true) {
      String body = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      JsonNode data = QueryJson.MAPPER.readTree(body).at(view.data());
      if (!data.isMissingNode() && !data.isNull()) {
        return Duration.ofNanos(System.nanoTime() - deadline.startNanos());
      }
      if (deadline.hasPassed()) {
        throw new IllegalStateException(
            "The view '%s' has no %s: %s".formatted(view.name(), view.data(), body));
      }
      Thread.sleep(100);
    }
  }

  private static double total(InstallationPorts ports, String meter) {
    return ports.metrics().find(meter).counters().stream().mapToDouble(Counter::count).sum();
  }
}
