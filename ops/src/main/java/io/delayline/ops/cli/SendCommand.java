package io.delayline.ops.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.delayline.ops.action.send.DryRunResult;
import io.delayline.ops.action.send.InputSummary;
import io.delayline.ops.action.send.KnownIds;
import io.delayline.ops.action.send.LineRecords;
import io.delayline.ops.action.send.OutgoingRecord;
import io.delayline.ops.action.send.SendFindings;
import io.delayline.ops.action.send.SendInput;
import io.delayline.ops.action.send.SendOperation;
import io.delayline.ops.action.send.SendResult;
import io.delayline.ops.action.send.StopSignal;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.cli.text.SendText;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SendWiring;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code delayline send}: writes records to the delay topic. */
@Command(
    name = "send",
    description =
        "Sends records for later delivery to TOPIC. Give one of --for, --until or --level, unless"
            + " every JSON line has its own time. With --every or --cron, each record repeats as a"
            + " series.%n",
    footer =
        """

        Examples:
          delayline send orders --for 5s --key customer-7 --value '{"order": 42}'
          delayline send emails --until 2028-01-01T09:00:00+01:00 --file card.html
          delayline send reports --cron '0 9 * * 1-5' --zone UTC --key day --id day
          printf 'a\\nb\\nc\\n' | delayline send orders --for 1s --lines
          delayline send orders --jsonl --file reminders.jsonl --dry-run

        A line of --jsonl needs only a value. The options supply what it omits:
          {"value": "a", "key": "k", "id": "r-7", "time": "3d", "headers": {"h": "1"}}
          value, key   A string is sent as UTF-8, null as null, other JSON as written.
                       For binary data, use valueBase64 or keyBase64.
          time         A duration or a point in time
          headers      An object, or a list of {"name": "h", "value": "1"}
          topic, id, partition, for, until, level, spread, every, cron, zone, ends
                       Like the arguments of the same name. "" counts as absent.

        Input can have any size, with lines up to 32 MiB. It can use LF, CRLF or CR,
        and UTF-8, or UTF-16 with a byte order mark. A file is checked completely
        before its first line is sent. After a bad line in a pipe, a Kafka failure or
        Ctrl-C, send prints the --from-line with which to continue. It stops if the
        first 1,000 ids show that the input was sent before.

        A record that the relay will reject is still sent, with a warning and exit
        code 1. The prediction follows from the settings that the replicas have
        recorded in the table, and from the topics and topic configs that this
        command may describe. A missing target causes just the warning. So does
        a rejection that depends on the settings, if the table cannot be read.

        Exit codes: 0 success, 1 failure or a predicted rejection, 2 invalid usage.\
        """)
final class SendCommand implements Callable<Integer> {
  @Mixin private RecordOptions recordOptions = new RecordOptions();

  @Mixin private SendInputOptions input = new SendInputOptions();

  @Option(
      names = "--dry-run",
      description =
          "Show what the whole input would do, list the first 100 bad lines, and send"
              + " nothing. Exits with 1 if a line is bad or a record would be rejected.")
  private boolean dryRun;

  @Option(
      names = "--count",
      paramLabel = "N",
      defaultValue = "1",
      description = "Number of records. Default: ${DEFAULT-VALUE}.")
  private int count;

  @Option(
      names = "--rate",
      paramLabel = "R",
      defaultValue = "0",
      description = "Maximum records per second. Default: unlimited.")
  private int rate;

  @Option(
      names = "--delay-topic",
      paramLabel = "NAME",
      description =
          "The delay topic. Default: the first in DELAYLINE_TOPIC that allows the target, normally"
              + " delay.")
  private @Nullable String delayTopicOption;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  /** The thread that reads the input adds to them too. */
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  /**
   * The JSON result. A dry run has sent nothing; any other run has no {@code dryRun}.
   *
   * @param topic empty if the lines name their own
   * @param ids null unless the input has lines, or it is the dry run of a series
   * @param refusal null unless the input was refused before its first line
   */
  record SendReport(
      String topic,
      String delayTopic,
      @JsonUnwrapped SendResult result,
      InputSummary summary,
      KnownIds.@Nullable IdCounts ids,
      @Nullable DryRunResult dryRun,
      @Nullable DryRunResult refusal,
      List<String> warnings) {}

  @Override
  public Integer call() throws IOException {
    validate();
    RecordValueOptions payload = recordOptions.payload();
    payload.namedFile().map(Path::toString).flatMap(input::warningFor).ifPresent(this::warn);
    OutgoingRecord record = recordOptions.record(!input.isJson());
    try (var stop = new StopSignal()) {
      if (!input.hasLines()) {
        return run(new SendInput.Copies(record.withValue(payload.bytes()), count), stop);
      }
      return run(
          new SendInput.Lines(
              payload.openLines(stop),
              record,
              input.isJson(),
              input.fromLine(),
              input.condition(),
              recordOptions.deliverNow()),
          stop);
    }
  }

  private void validate() {
    if (count < 1) {
      throw new IllegalArgumentException("--count is " + count + "; send at least 1");
    }
    if (rate < 0) {
      throw new IllegalArgumentException("--rate is " + rate + "; must not be negative");
    }
    input.validate(count);
  }

  private int run(SendInput records, StopSignal stop) {
    try (InstallationPorts ports = connection.open();
        var progress = ProgressReporter.start(dryRun ? "Checking" : "Sending")) {
      SendOperation send =
          SendWiring.operation(
              ports, records, Optional.ofNullable(delayTopicOption), this::warn, progress::update);
      SendFindings findings = dryRun ? send.dryRun() : send.send(rate, stop);
      report(findings, records);
      return findings.succeeded() ? 0 : 1;
    }
  }

  private void report(SendFindings findings, SendInput records) {
    OutgoingRecord defaults = records.defaults();
    SendResult result = findings.result();
    DryRunResult checked = findings.dryRun();
    String delayTopic = String.join(", ", findings.delayTopics());
    var text = new SendText(result, delayTopic, defaults.target());
    KnownIds.IdCounts counts = findings.ids();
    boolean isImport =
        records instanceof SendInput.Lines each && (each.isJson() || each.bytes().isFile());
    List<String> effects =
        counts == null
            ? List.of()
            : SendText.effects(findings.summary(), counts, input.condition(), isImport);
    List<String> lines = new ArrayList<>();
    if (checked != null) {
      lines.addAll(SendText.dryRun(checked, counts == null ? 0 : counts.skipped()));
      lines.addAll(lines.size() - 1, effects);
    } else if (result.failure() == null) {
      lines.add(input.isJson() ? text.count() : text.withDueTimes(defaults.due()));
      text.firstOccurrences().ifPresent(lines::add);
      lines.addAll(effects);
    }
    warnOfUnreadInput();
    text.rejectionTotal().ifPresent(this::warn);
    output.print(
        new SendReport(
            defaults.target(),
            delayTopic,
            result,
            findings.summary(),
            counts,
            checked,
            findings.refusal(),
            List.copyOf(warnings)),
        lines);
    Optional.ofNullable(findings.refusal())
        .map(SendText::refusal)
        .orElseGet(text::failure)
        .forEach(System.err::println);
  }

  private void warnOfUnreadInput() {
    boolean hasFile = recordOptions.payload().namedFile().isPresent();
    if ((hasFile || !input.hasLines()) && hasUnreadInput()) {
      warn(
          "Standard input has data, which was not sent. "
              + (hasFile
                  ? "Only --file was read. Remove the pipe or --file."
                  : "To send one record per line, add --lines or --jsonl. To send it as one value,"
                      + " add --file -."));
    }
  }

  /** Never reads, because the data may be meant for a shell loop around this command. */
  private static boolean hasUnreadInput() {
    try {
      return System.in.available() > 0;
    } catch (IOException _) {
      return false; // it is closed
    }
  }

  private void warn(String warning) {
    if (warning.endsWith(LineRecords.CSV_ADVICE)
        && warnings.stream().anyMatch(earlier -> earlier.endsWith(LineRecords.CSV_ADVICE))) {
      return; // Both the file's name and its content look like CSV.
    }
    warnings.add(warning);
    System.err.println("warning  " + warning);
  }
}
