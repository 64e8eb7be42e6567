package io.delayline.ops.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.resend.DeadLetterActions.DismissResult;
import io.delayline.ops.action.resend.HeaderOverrides;
import io.delayline.ops.action.resend.ResendResult;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.base.RecordView;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.DeadLetterText;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.query.deadletter.DeadLetterDetails;
import io.delayline.ops.query.deadletter.DeadLetterPage;
import io.delayline.ops.wiring.DeadLetterWiring;
import io.delayline.ops.wiring.InstallationPorts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline dead-letters}: lists, shows, resends and dismisses rejected records. */
@Command(
    name = "dead-letters",
    sortOptions = false,
    usageHelpAutoWidth = true,
    synopsisSubcommandLabel = "list|show|resend|dismiss",
    description = "Lists and shows rejected records, and resends or dismisses them.%n",
    footer = {
      "",
      "Examples:",
      "  delayline dead-letters list --since 1h",
      "  delayline dead-letters show delay.dlt-0-17 --payload",
      "  delayline dead-letters resend --code TARGET_UNKNOWN --topic orders",
      "  delayline dead-letters dismiss --code EXPIRED",
      "",
      "Resends and dismissals are stored as markers in the dead-letter topic. Mirror it with"
          + " isolation.level=read_committed, or the marker of an aborted resend counts.",
      "",
      "If you copy a cancel or a replacement back with a tool of your own, append '; up-to=CREATED"
          + " ORIGIN' to its delay-cancel or delay-replaces, with the dead letter's delayed-created"
          + " and delayed-origin. Otherwise it also cancels newer messages.",
      "",
      "Exit codes: 0 success, 1 failure or some records not resent, 2 invalid usage."
    })
public final class DeadLettersCommand {
  /** The JSON form of {@code show}. */
  record ShownDeadLetters(List<DeadLetterDetails> letters, List<RecordOrigin> notFound) {}

  @Command(
      name = "list",
      sortOptions = false,
      description =
          "Lists dead letters, oldest first, with counts by error code and target topic, and the"
              + " five most frequent causes of each group. If a group has open dead letters, its"
              + " causes count only those.%n")
  int list(
      @Mixin DeadLetterFilterOptions options,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "50",
              description = "List the last N. Default: ${DEFAULT-VALUE}.")
          int limit,
      @Option(names = "--payload", description = "Also show keys, values and all headers.")
          boolean payload,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    try (var _ = ProgressReporter.start("Reading dead letters");
        InstallationPorts ports = connection.open()) {
      SettingsTimeline rules = ports.readSettings();
      if (rules.warning().isPresent()) {
        System.err.println(
            "warning  The replicas' settings are unknown, so the dead-letter topics of their retry"
                + " policies may be missing. Run 'delayline check'.");
      }
      Instant now = ports.wall().instant();
      var query = DeadLetterWiring.query(ports, rules);
      DeadLetterPage page = query.summary(options.toFilter(now), limit, now).oldestFirst();
      if (page.letters().isEmpty()) {
        TopicWarning.printIfMistyped(ports.cluster(), options.topic());
      }
      Map<RecordOrigin, RecordView> contents = payload ? query.contents(page) : Map.of();
      ObjectNode json = QueryJson.MAPPER.valueToTree(page);
      for (int i = 0; payload && i < page.letters().size(); i++) {
        json.withObject("/letters/" + i)
            .putPOJO("content", contents.get(page.letters().get(i).position()));
      }
      output.print(json, DeadLetterText.list(page, contents));
      return 0;
    }
  }

  @Command(
      name = "show",
      sortOptions = false,
      description =
          "Shows the state, the rejection reason and the delay-* headers of dead letters.%n")
  int show(
      @Mixin DeadLetterFilterOptions options,
      @Option(
              names = "--limit",
              paramLabel = "N",
              defaultValue = "5",
              description =
                  "Show the last N, unless positions are given. Default: ${DEFAULT-VALUE}.")
          int limit,
      @Option(names = "--payload", description = "Also show keys, values and all headers.")
          boolean payload,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    try (var _ = ProgressReporter.start("Reading dead letters");
        InstallationPorts ports = connection.open()) {
      var shown = new ShownDeadLetters(new ArrayList<>(), new ArrayList<>());
      List<String> lines = new ArrayList<>();
      DeadLetterFilter filter = options.toFilter(ports.wall().instant());
      DeadLetterListing listing =
          filter.positions().isEmpty()
              ? DeadLetterWiring.letters(ports).find(filter)
              : DeadLetterWiring.letters(ports).at(Set.copyOf(filter.positions()), scan -> scan);
      for (RecordOrigin position : selectPositions(listing, filter, limit)) {
        Optional<DeadLetterDetails> letter =
            DeadLetterWiring.letters(ports)
                .read(position)
                .map(record -> DeadLetterDetails.of(record, listing.stateAt(position), payload));
        letter.ifPresentOrElse(shown.letters()::add, () -> shown.notFound().add(position));
        lines.addAll(
            letter
                .map(found -> DeadLetterText.details(found, payload))
                .orElse(
                    List.of(position + " not found: there is no dead letter at this position")));
      }
      output.print(shown, lines);
      return shown.notFound().isEmpty() ? 0 : 1;
    }
  }

  private static List<RecordOrigin> selectPositions(
      DeadLetterListing listing, DeadLetterFilter filter, int limit) {
    if (!filter.positions().isEmpty()) {
      return List.copyOf(filter.positions());
    }
    List<DeadLetterMetadata> all = listing.all();
    return all.stream()
        .skip(Math.max(0, all.size() - limit))
        .map(DeadLetterMetadata::position)
        .toList();
  }

  @Command(
      name = "resend",
      sortOptions = false,
      description = {
        "Resends dead letters to their delay topic. Fix the cause of the rejection first."
            + " A record keeps its due time, and is delivered at once if that has passed. If its"
            + " time is relative and the delay topic no longer has its original, the time of the"
            + " rejection stands in for its timestamp. A retry becomes a first delivery.%n",
        "A record that the relay would reject again is not sent, and stays open. The prediction"
            + " follows from the settings that the replicas have recorded in the table, and"
            + " from the topics and topic configs that this command may describe. If it cannot"
            + " read the table, a rejection that depends on the settings is only a warning.%n",
        "A message that was cancelled, replaced, stopped or purged after it was written is"
            + " dismissed instead, even if the request is unread or was too late. To find requests,"
            + " the command reads the delay topics since the oldest selected record with an id."
            + " With --unset delay-id, a copy is a new message, to which no request applies."
            + " A resent cancel or replacement affects only messages that were written before its"
            + " original.%n",
        "An occurrence is resent as one message, and its series is not changed. A definition starts"
            + " its series from now, unless its id was used again. An UNREADABLE bundle that can"
            + " now be decoded yields its messages, except the withdrawn ones.%n",
        "Each dead letter is resent once: the same Kafka transaction writes a marker to "
            + "the dead-letter topic, so the command is safe to interrupt and repeat. If it is "
            + "killed, its open transaction can block replicas for up to 20 s. Requires write "
            + "permission on both topics and on the transactional id "
            + "delayline-dead-letters-<group>.%n"
      })
  int resend(
      @Mixin DeadLetterFilterOptions options,
      @Mixin HeaderOverrideOptions headers,
      @Option(
              names = "--dry-run",
              description =
                  "Print the selection, the due times and the failures without sending. Exits"
                      + " with 1 if a record would fail.")
          boolean dryRun,
      @Option(names = "--yes", description = "Skip the confirmation prompt.") boolean confirmed,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    HeaderOverrides overrides = headers.toOverrides();
    DeadLetterFilter filter = options.toRequiredFilter();
    try (InstallationPorts ports = connection.open()) {
      DeadLetterListing selection;
      try (var _ = ProgressReporter.start("Reading dead letters")) {
        selection = DeadLetterWiring.letters(ports).find(filter);
      }
      output.printText(
          DeadLetterText.selection(
              DeadLetterPage.of(selection, null, 0, ports.wall().instant()), "resend"));
      if (dryRun || !confirmed || selection.open().isEmpty()) {
        ResendResult expected;
        try (var _ = ProgressReporter.start("Checking")) {
          expected =
              DeadLetterWiring.actions(ports).dryRun(selection, overrides, Deadline.UNLIMITED);
        }
        output.printText(DeadLetterText.dryRun(expected));
        if (dryRun
            || expected.failures().size() == expected.selected()
            || !Confirmation.ask("Send them?", "Add --yes or --dry-run.")) {
          output.print(expected, List.of());
          return expected.failures().isEmpty() ? 0 : 1;
        }
      }
      ResendResult result = send(ports, filter.limitedTo(selection), overrides);
      output.print(result, DeadLetterText.result(result));
      return result.failures().isEmpty() ? 0 : 1;
    }
  }

  @Command(
      name = "dismiss",
      description =
          "Marks dead letters that need no resend. The console no longer counts them, and 'resend'"
              + " skips them. They stay in the dead-letter topic until its retention ends, and"
              + " until then --undo reopens them. A duplicate in another partition stays open"
              + " unless you select it too. Requires write permission on that topic.%n")
  int dismiss(
      @Mixin DeadLetterFilterOptions options,
      @Option(names = "--undo", description = "Reopen dismissed dead letters.") boolean undo,
      @Option(names = "--dry-run", description = "Only print the selection.") boolean dryRun,
      @Option(names = "--yes", description = "Skip the confirmation prompt.") boolean confirmed,
      @Mixin QueryResultPrinter output,
      @Mixin ConnectionOptions connection) {
    DeadLetterFilter filter = options.toRequiredFilter();
    try (InstallationPorts ports = connection.open()) {
      DeadLetterListing selection;
      try (var _ = ProgressReporter.start("Reading dead letters")) {
        selection = DeadLetterWiring.letters(ports).find(filter);
      }
      DeadLetterPage page = DeadLetterPage.of(selection, null, 0, ports.wall().instant());
      output.printText(
          undo ? DeadLetterText.dismissed(page) : DeadLetterText.selection(page, "dismiss"));
      int selected = selection.toDismiss(undo).size();
      String question = undo ? "Reopen them?" : "Dismiss them?";
      if (!dryRun
          && selected > 0
          && (confirmed || Confirmation.ask(question, "Add --yes or --dry-run."))) {
        DismissResult result = DeadLetterWiring.actions(ports).dismiss(selection, undo);
        output.print(
            result,
            List.of(result.changed() + (undo ? " reopened" : " dismissed; --undo reopens them")));
      } else {
        output.print(new DismissResult(selected, 0), List.of());
      }
      return 0;
    }
  }

  private static ResendResult send(
      InstallationPorts ports, DeadLetterFilter filter, HeaderOverrides overrides) {
    try (var progress = ProgressReporter.start("Resending")) {
      return DeadLetterWiring.actions(ports)
          .resend(
              filter,
              overrides,
              done ->
                  progress.update(
                      "%,d of %,d sent, %,d failed"
                          .formatted(done.sent(), done.total(), done.failed())));
    }
  }
}
