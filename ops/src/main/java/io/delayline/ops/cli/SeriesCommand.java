package io.delayline.ops.cli;

import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.ChangeText;
import io.delayline.ops.cli.text.RecordText;
import io.delayline.ops.cli.text.SeriesText;
import io.delayline.ops.fact.series.SeriesPage;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.SeriesView;
import io.delayline.ops.fact.series.StoredSeries;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SeriesWiring;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code delayline series}: lists, shows and stops recurring messages. */
@Command(
    name = "series",
    synopsisSubcommandLabel = "list|show|stop",
    description =
        "Lists recurring messages, shows their next occurrences, and stops them. To define or"
            + " change a series, use send with --every or --cron. To skip one occurrence, use"
            + " cancel with --due.%n",
    footer = {
      "",
      "Examples:",
      "  delayline series list --topic reports",
      "  delayline series show reports --id daily-report",
      "  delayline series stop reports --id daily-report",
      "",
      "Exit codes: 0 success, 1 no such series or not stopped, 2 invalid usage."
    })
public final class SeriesCommand {
  private static final int MAX_OCCURRENCES = 1_000;
  private static final int MAX_LISTED = 10_000;

  /** The JSON form of {@code show}. */
  record ShownSeries(boolean found, @Nullable SeriesView series, @Nullable RecordView content) {}

  /** Names one series. */
  static final class SeriesName {
    @Parameters(paramLabel = "TOPIC", description = "The target topic.")
    String topic = "";

    @Option(
        names = "--id",
        required = true,
        paramLabel = "ID",
        description = "The delay-id of the series.")
    String id = "";

    Optional<StoredSeries> latest(InstallationPorts ports) {
      return SeriesWiring.ids(ports).latestSeries(topic, id);
    }
  }

  @Command(name = "list", description = "Lists the series that have not ended, by target and id.%n")
  int list(
      @Option(names = "--topic", paramLabel = "TOPIC", description = "Only this target topic.")
          @Nullable String topic,
      @Option(
              names = "--overdue",
              description =
                  "Only series with an occurrence whose delivery has not started a minute after its"
                      + " due time.")
          boolean onlyOverdue,
      @Mixin PageOptions page,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    requireRange("--limit", page.limit, MAX_LISTED);
    try (var _ = ProgressReporter.start("Reading series");
        InstallationPorts ports = connection.open()) {
      List<SeriesView> found = new ArrayList<>();
      String cursor = page.after;
      do {
        SeriesPage part =
            SeriesWiring.query(ports)
                .page(Optional.ofNullable(topic), onlyOverdue, cursor, page.limit - found.size());
        found.addAll(part.series());
        cursor = part.next();
      } while (cursor != null && found.size() < page.limit);
      if (found.isEmpty()) {
        TopicWarning.printIfMistyped(ports.cluster(), topic);
      }
      var result = new SeriesPage(found, cursor);
      output.print(result, SeriesText.list(result, onlyOverdue));
      return 0;
    }
  }

  /** Selects a page of the list. */
  static final class PageOptions {
    @Option(
        names = "--limit",
        paramLabel = "N",
        description = "List at most N, up to 10,000. Default: ${DEFAULT-VALUE}.")
    int limit = 100;

    @Option(
        names = "--after",
        paramLabel = "CURSOR",
        description = "Continue after the previous page.")
    @Nullable String after;
  }

  @Command(
      name = "show",
      description = "Shows the state of a series, and its next occurrences in its time zone.%n")
  int show(
      @Mixin SeriesName name,
      @Option(
              names = "--next",
              paramLabel = "N",
              defaultValue = "5",
              description = "Occurrences to show, up to 1,000. Default: ${DEFAULT-VALUE}.")
          int count,
      @Option(names = "--payload", description = "Also show the key, value and headers.")
          boolean payload,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    requireRange("--next", count, MAX_OCCURRENCES);
    try (var _ = ProgressReporter.start("Reading the series");
        InstallationPorts ports = connection.open()) {
      Optional<StoredSeries> stored = name.latest(ports);
      if (stored.isEmpty()) {
        output.print(
            new ShownSeries(false, null, null), List.of("NOT FOUND: " + SeriesQuery.NOT_FOUND));
        return 1;
      }
      SeriesView series = SeriesWiring.query(ports).view(stored.get(), count);
      RecordView content = payload ? content(ports, stored.get()) : null;
      List<String> lines = new ArrayList<>(SeriesText.details(series));
      if (payload) {
        lines.addAll(
            content == null
                ? List.of("  The key and value are not stored.")
                : RecordText.payload(content, "  "));
      }
      output.print(new ShownSeries(true, series, content), lines);
      return 0;
    }
  }

  /** Returns null if the series has ended, or intake has not stored its definition yet. */
  private static @Nullable RecordView content(InstallationPorts ports, StoredSeries series) {
    return ports
        .table()
        .stores()
        .idIndex()
        .definition(series.state().definition())
        .map(definition -> RecordView.of(definition.source(), true))
        .orElse(null);
  }

  @Command(
      name = "stop",
      description =
          "Stops a series, cancels the other pending messages with its id, and prints the last due"
              + " time that can still be delivered. The series starts again if an application sends"
              + " its definition again. If the relay no longer accepts the target, stopping needs"
              + " write permission on the table.%n")
  int stop(
      @Mixin SeriesName name,
      @Option(names = "--yes", description = "Skip the confirmation prompt.") boolean confirmed,
      @Option(
              names = "--timeout",
              paramLabel = "DURATION",
              defaultValue = "1m",
              description = "How long to wait for the result. Default: ${DEFAULT-VALUE}.")
          Duration timeout,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    try (InstallationPorts ports = connection.open()) {
      Optional<StoredSeries> running =
          name.latest(ports).filter(series -> series.isStoppable(ports.wall().instant()));
      if (running.isPresent() && !confirmed) {
        output.printText(SeriesText.details(SeriesWiring.query(ports).view(running.get(), 1)));
        if (!Confirmation.ask("Stop this series?", "Add --yes.")) {
          output.printText(List.of("Nothing was changed."));
          return 1;
        }
      }
      try (var _ = ProgressReporter.start("Waiting for the result")) {
        ChangeResult result =
            ChangeWiring.service(ports, timeout, _ -> {}).stopSeries(name.topic, name.id);
        output.print(result, ChangeText.lines(result));
        return result.outcome().isSuccess() ? 0 : 1;
      }
    }
  }

  private static void requireRange(String option, int value, int max) {
    if (value < 1 || value > max) {
      throw new IllegalArgumentException(
          "%s is %d; allowed: 1 to %d.".formatted(option, value, max));
    }
  }
}
