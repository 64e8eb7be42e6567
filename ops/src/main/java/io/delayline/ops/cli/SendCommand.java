package io.delayline.ops.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.ops.client.DelayTopicSelector;
import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.client.ReplicaRules;
import io.delayline.ops.client.TopicAdmin;
import io.delayline.ops.send.BulkSender;
import io.delayline.ops.send.DryRunResult;
import io.delayline.ops.send.LineRecords;
import io.delayline.ops.send.OutgoingRecord;
import io.delayline.ops.send.RecordChecker;
import io.delayline.ops.send.RecordSource;
import io.delayline.ops.send.RejectionForecast;
import io.delayline.ops.send.SendResult;
import io.delayline.ops.send.StopSignal;
import io.delayline.ops.terminal.ProgressReporter;
import io.delayline.ops.text.SendText;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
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
          delayline send emails --until 2027-01-01T09:00:00+01:00 --file card.html
          delayline send reports --cron '0 9 * * 1-5' --zone UTC --key day --id day
          printf 'a\\nb\\nc\\n' | delayline send orders --for 1s --lines
          delayline send orders --jsonl --file reminders.jsonl --dry-run

        A line of --jsonl needs only a value. The options supply what it omits:
          {"value": "a", "key": "k", "id": "r-7", "time": "3d", "headers": {"h": "1"}}
          value, key   A string is sent as UTF-8, null as null, other JSON as written.
                       For binary data, use valueBase64 or keyBase64.
          time         A duration or a point in time
          headers      An object, or a list of {"name": "h", "value": "1"}
          id, partition, for, until, level, spread, every, cron, zone, ends
                       Like the options of the same name

        Input can have any size, with lines up to 32 MiB. It can use LF, CRLF or CR,
        and UTF-8, or UTF-16 with a byte order mark. After a bad line, a Kafka failure
        or Ctrl-C, send prints the --from-line with which to continue.

        A record that the relay will reject is still sent, with a warning and exit
        code 1. The prediction follows from the settings that the replicas have
        recorded in the table, and from the topics and topic configs that this
        command may describe. A missing target causes just the warning. So does
        a rejection that depends on the settings, if the table cannot be read.

        Exit codes: 0 success, 1 failure or a predicted rejection, 2 invalid usage.\
        """)
final class SendCommand implements Callable<Integer> {
  private static final int DRY_RUN_WARNINGS_PER_CODE = 10;

  @Mixin private RecordOptions recordOptions = new RecordOptions();

  @Option(
      names = "--lines",
      description = "Send each non-empty line of standard input or --file as a value.")
  private boolean lines;

  @Option(
      names = "--jsonl",
      description = "Like --lines, but each line describes a record in JSON.")
  private boolean jsonl;

  @Option(
      names = "--from-line",
      paramLabel = "N",
      description =
          "Skip the lines before line N. Line numbers and the numbers of --id stay the same.")
  private long fromLine = 1;

  @Option(
      names = "--dry-run",
      description =
          "Check the whole input against the topics, list the first 100 bad lines, and send"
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

  private final List<String> warnings = new ArrayList<>();

  /** The JSON result. A dry run has sent nothing; any other run has no {@code dryRun}. */
  record SendReport(
      String topic,
      String delayTopic,
      @JsonUnwrapped SendResult result,
      @Nullable DryRunResult dryRun,
      List<String> warnings) {}

  @Override
  public Integer call() throws IOException {
    validate();
    RecordValueOptions payload = recordOptions.payload();
    String file = payload.namedFile().map(Path::toString).orElse("");
    if (lines && file.matches("(?i).*\\.(csv|tsv)")) {
      warn("The file looks like CSV, but its cells are not read. " + LineRecords.CSV_ADVICE);
    }
    if (!jsonl && file.matches("(?i).*\\.(jsonl|ndjson)")) {
      warn(
          "The file looks like JSON lines, but its fields are not read. To read them, use"
              + " --jsonl.");
    }
    OutgoingRecord record = recordOptions.record(!jsonl);
    try (var stop = new StopSignal()) {
      if (!lines && !jsonl) {
        return run(RecordSource.copies(record.withValue(payload.bytes()), count), record, stop);
      }
      try (InputStream in = payload.openLines(stop)) {
        return run(new LineRecords(in, record, jsonl, fromLine, this::warn), record, stop);
      }
    }
  }

  private void validate() {
    if (count < 1) {
      throw new IllegalArgumentException("--count is " + count + "; send at least 1");
    }
    if (rate < 0) {
      throw new IllegalArgumentException("--rate is " + rate + "; must not be negative");
    }
    if (Stream.of(lines, jsonl, count > 1).filter(given -> given).count() > 1) {
      throw new IllegalArgumentException("Give only one of --lines, --jsonl and --count.");
    }
    if (fromLine < 1 || (fromLine > 1 && !lines && !jsonl)) {
      throw new IllegalArgumentException(
          "--from-line counts from 1, and needs --lines or --jsonl.");
    }
  }

  private int run(RecordSource source, OutgoingRecord defaults, StopSignal stop) {
    String target = defaults.target();
    try (DeploymentClient client = connection.createClient();
        TopicAdmin admin = client.topicsAsProducer();
        ReplicaRules rules = readRules(client);
        var progress = ProgressReporter.start(dryRun ? "Checking" : "Sending")) {
      String delayTopic =
          Objects.requireNonNullElse(
              delayTopicOption, new DelayTopicSelector(rules.client().config()).select(target));
      RecordChecker checker = checker(RejectionForecast.of(rules, admin), delayTopic, target);
      if (dryRun) {
        checker.warnIfRulesAreUnknown();
        DryRunResult checked = DryRunResult.of(source, checker, delayTopic);
        var nothingSent = new SendResult(0, null, null, checker.rejections(), null);
        report(new SendText(nothingSent, delayTopic, target), checked, SendText.dryRun(checked));
        return checked.badLines() == 0 && checker.rejections().isEmpty() ? 0 : 1;
      }
      try (var producer = OperatorClients.producer(client.kafka())) {
        stop.install();
        SendResult result =
            new BulkSender(producer, delayTopic, checker, stop).send(source, rate, progress);
        var text = new SendText(result, delayTopic, target);
        List<String> summary = new ArrayList<>();
        if (result.failure() == null) {
          summary.add(jsonl ? text.count() : text.withDueTimes(defaults.due()));
          text.firstOccurrences().ifPresent(summary::add);
        }
        report(text, null, summary);
        return result.failure() == null && !checker.hasCertainRejection() ? 0 : 1;
      }
    }
  }

  private ReplicaRules readRules(DeploymentClient client) {
    return delayTopicOption == null
        ? ReplicaRules.read(client)
        : ReplicaRules.read(client, Set.of(delayTopicOption));
  }

  private RecordChecker checker(RejectionForecast forecast, String delayTopic, String target) {
    if (forecast.topic(delayTopic).missing()) {
      throw new ConfigurationException(KafkaProblems.missingTopic(delayTopic));
    }
    // Describes the target now, so that a failure occurs before any record is sent.
    var _ = forecast.topic(target);
    return new RecordChecker(forecast, dryRun ? DRY_RUN_WARNINGS_PER_CODE : 1, this::warn);
  }

  private void report(SendText text, @Nullable DryRunResult checked, List<String> summary) {
    boolean hasFile = recordOptions.payload().namedFile().isPresent();
    if ((hasFile || !(lines || jsonl)) && hasUnreadInput()) {
      warn(
          "Standard input has data, which was not sent. "
              + (hasFile
                  ? "Only --file was read. Remove the pipe or --file."
                  : "To send one record per line, add --lines or --jsonl. To send it as one value,"
                      + " add --file -."));
    }
    text.rejectionTotal().ifPresent(this::warn);
    output.print(
        new SendReport(text.target(), text.delayTopic(), text.result(), checked, warnings),
        summary);
    text.failure().forEach(System.err::println);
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
