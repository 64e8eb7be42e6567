package io.delayline.ops.action.send;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.send.KnownIds.Pass;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.Cluster;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sends one input, or shows what that would do. An instance serves one call. */
public final class SendOperation {
  private static final int DRY_RUN_WARNINGS_PER_CODE = 10;
  private static final long ALL = Long.MAX_VALUE;

  /** How long the consumer lag may stand still. It covers a rebalance after a crash. */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  /**
   * The installation as a sender sees it.
   *
   * @param cluster needs only a producer's credentials
   * @param delayTopic empty for the first that allows a record's target
   */
  public record Destination(
      Cluster cluster,
      Optional<String> delayTopic,
      SettingsTimeline settings,
      IntakeWait intake,
      IdLookup ids,
      Host host) {}

  private final Destination destination;
  private final SendInput input;
  private final Instant start;
  private final Consumer<String> warnings;
  private final Consumer<String> progress;
  private final RejectionForecast forecast;
  private final Map<String, String> delayTopicsByTarget = new HashMap<>();

  /**
   * @param start when the command began
   * @param warnings is also called by the thread that reads the input
   */
  public SendOperation(
      Destination destination,
      SendInput input,
      Instant start,
      Consumer<String> warnings,
      Consumer<String> progress) {
    this.destination = destination;
    this.input = input;
    this.start = start;
    this.warnings = warnings;
    this.progress = progress;
    this.forecast = RejectionForecast.of(destination.settings(), destination.cluster());
  }

  /** Checks the whole input, and sends nothing. */
  public SendFindings dryRun() {
    RecordChecker checker = checker(DRY_RUN_WARNINGS_PER_CODE, warnings);
    awaitEarlierInput();
    var pass = new Pass(input.condition(), 0, ALL, _ -> true, repeatCheck(), Optional.empty());
    RecordSource records =
        switch (input) {
          case SendInput.Lines lines -> lines(lines, pass, true, this::onFullHeap, warnings);
          case SendInput.Copies(var record, int count) when record.isSeries() ->
              ids(RecordSource.copies(record, count), furtherLines(), pass, true, warnings);
          case SendInput.Copies(var record, int count) -> RecordSource.copies(record, count);
        };
    checker.warnIfRulesAreUnknown();
    DryRunResult checked = DryRunResult.of(records, checker, progress);
    var nothingSent = new SendResult(0, null, null, checker.rejections(), null);
    boolean succeeded = checked.badLines() == 0 && checker.rejections().isEmpty();
    return findings(nothingSent, checker, records, checked, null, succeeded);
  }

  /**
   * Sends the records up to the first failure. A file is checked completely first.
   *
   * @param rate records per second; 0 for unlimited
   * @param stop is installed before the first record is written
   */
  public SendFindings send(int rate, StopSignal stop) {
    RecordChecker checker = checker(1, warnings);
    awaitEarlierInput();
    return switch (input) {
      case SendInput.Copies(var record, int count) ->
          write(checker, rate, stop, _ -> RecordSource.copies(record, count));
      case SendInput.Lines lines when lines.condition().isPresent() ->
          sendSelected(lines, checker, rate, stop);
      case SendInput.Lines lines -> sendAll(lines, checker, rate, stop);
    };
  }

  private SendFindings sendAll(
      SendInput.Lines lines, RecordChecker checker, int rate, StopSignal stop) {
    var pass =
        new Pass(
            Optional.empty(), 0, RepeatCheck.LINES, _ -> true, repeatCheck(), Optional.empty());
    KnownIds ids = lines(lines, pass, lines.bytes().isFile(), this::onFullHeap, warnings);
    Optional<DryRunResult.LineError> repeat = ids.firstRepeat();
    if (repeat.isPresent()) {
      return refused(checker, ids, new DryRunResult(0, 0, 1, List.of(repeat.get())));
    } else if (!lines.bytes().isFile()) {
      return write(checker, rate, stop, _ -> ids);
    }
    DryRunResult checked =
        DryRunResult.of(ids, checker, step -> progress.accept("checking " + step));
    if (checked.badLines() > 0) {
      return refused(checker, ids, checked);
    }
    checker.trustUpTo(ids.line());
    return write(checker, rate, stop, _ -> parse(lines, _ -> {})).withIds(ids.counts());
  }

  /** A line that the condition skips is not bad, so the check of a file looks up the bad lines. */
  private SendFindings sendSelected(
      SendInput.Lines lines, RecordChecker checker, int rate, StopSignal stop) {
    Optional<SendCondition> condition = lines.condition();
    if (lines.bytes().isFile()) {
      RecordChecker silent = checker(0, _ -> {});
      var pass = new Pass(condition, 0, ALL, silent::refuses, Optional.empty(), Optional.empty());
      KnownIds ids = lines(lines, pass, true, _ -> {}, _ -> {});
      DryRunResult checked =
          DryRunResult.of(ids, silent, step -> progress.accept("checking " + step));
      if (checked.badLines() > 0) {
        return refused(checker, ids, checked);
      }
    }
    return write(
        checker,
        rate,
        stop,
        concurrent -> {
          var pass = new Pass(condition, rate, ALL, _ -> true, Optional.empty(), concurrent);
          return lines(lines, pass, false, this::onFullHeap, warnings);
        });
  }

  private SendFindings refused(RecordChecker checker, KnownIds ids, DryRunResult checked) {
    DryRunResult.LineError first = checked.errors().getFirst();
    var failure =
        new SendResult.SendFailure(
            null, "Line %d: %s".formatted(first.line(), first.error()), true, null);
    return findings(
        new SendResult(0, null, null, Map.of(), failure), checker, ids, null, checked, false);
  }

  private SendFindings write(
      RecordChecker checker,
      int rate,
      StopSignal stop,
      Function<Optional<ConcurrentRequests>, RecordSource> source) {
    try (var producer = destination.cluster().producer();
        var requests =
            new ConcurrentRequests(
                destination.ids().records(), producer, destination.host(), warnings)) {
      var sender = new BulkSender(producer, checker, stop);
      if (replaces()) {
        sender.onWritten((record, at) -> requests.written(record.indexKey().orElseThrow(), at));
      }
      RecordSource records = source.apply(Optional.of(requests).filter(_ -> replaces()));
      stop.install();
      SendResult result = sender.send(records, rate, progress);
      boolean succeeded =
          requests.finish() && result.failure() == null && !checker.hasCertainRejection();
      return findings(result, checker, records, null, null, succeeded);
    }
  }

  private SendFindings findings(
      SendResult result,
      RecordChecker checker,
      RecordSource records,
      @Nullable DryRunResult dryRun,
      @Nullable DryRunResult refusal,
      boolean succeeded) {
    return new SendFindings(
        delayTopicsByTarget.values().stream().distinct().sorted().toList(),
        result,
        checker.summary(),
        records instanceof KnownIds ids ? ids.counts() : null,
        dryRun,
        refusal,
        succeeded);
  }

  private boolean replaces() {
    return input.condition().equals(Optional.of(SendCondition.IF_PENDING));
  }

  private RecordChecker checker(int warningsPerCode, Consumer<String> listener) {
    UnaryOperator<String> delayTopicOf =
        target -> delayTopicsByTarget.computeIfAbsent(target, this::selectDelayTopic);
    String target = input.defaults().target();
    if (!target.isEmpty()) { // Describes both now, so that a failure occurs before any send.
      var _ = delayTopicOf.apply(target);
      var _ = forecast.topic(target);
    }
    var checker =
        new RecordChecker(
            forecast,
            delayTopicOf,
            replaces(),
            warningsPerCode,
            listener,
            destination.host().wall());
    return input instanceof SendInput.Lines lines && !lines.deliverNow()
        ? checker.refusingPastTimes(start)
        : checker;
  }

  private String selectDelayTopic(String target) {
    String topic =
        destination
            .delayTopic()
            .orElseGet(
                () -> new DelayTopicSelector(destination.settings().config()).select(target));
    if (forecast.topic(topic).missing()) {
      throw new ConfigurationException(KafkaProblems.missingTopic(topic));
    }
    return topic;
  }

  private Optional<RepeatCheck> repeatCheck() {
    return input instanceof SendInput.Lines lines
            && lines.condition().isEmpty()
            && lines.fromLine().isEmpty()
        ? Optional.of(new RepeatCheck(destination.ids(), warnings))
        : Optional.empty();
  }

  /** A condition needs to know each id that has occurred. */
  private void onFullHeap(long line) {
    if (input.condition().isPresent()) {
      throw RepeatedIds.heapIsFull(line);
    }
    warnings.accept(
        "The ids from line %d on do not fit into the heap, and are not compared with each other."
            .formatted(line));
  }

  private static LineRecords parse(SendInput.Lines lines, Consumer<String> listener) {
    return new LineRecords(
        lines.bytes().stream().get(),
        lines.defaults(),
        lines.isJson(),
        lines.fromLine().orElse(1),
        listener);
  }

  private KnownIds lines(
      SendInput.Lines lines,
      Pass pass,
      boolean passesBadLines,
      LongConsumer onFullHeap,
      Consumer<String> listener) {
    LineRecords parsed = parse(lines, listener);
    FurtherLines further = furtherLines();
    if (lines.condition().equals(Optional.of(SendCondition.IF_ABSENT))) {
      parsed.onEarlierLine(further::noteEarlier);
    }
    var firstLines = new FirstLines(Runtime.getRuntime().maxMemory() / 2);
    var compared = new RepeatedIds(parsed, lines.condition(), firstLines, onFullHeap);
    return ids(compared, further, pass, passesBadLines, listener);
  }

  private FurtherLines furtherLines() {
    return new FurtherLines(destination.ids(), destination.host().wall());
  }

  private KnownIds ids(
      RecordSource source,
      FurtherLines further,
      Pass pass,
      boolean passesBadLines,
      Consumer<String> listener) {
    return new KnownIds(
        ReadAhead.start(source, passesBadLines),
        destination.ids(),
        further,
        pass,
        listener,
        destination.host().wall());
  }

  /** The index shows an earlier input only once the replicas have read it. */
  private void awaitEarlierInput() {
    Optional<SendCondition> condition = input.condition();
    Optional<String> withoutTable = destination.settings().warning();
    if (condition.isPresent() && withoutTable.isPresent()) {
      throw new ConfigurationException(
          "%s needs the replicas' table. %s".formatted(condition.get(), withoutTable.get()));
    } else if (condition.isPresent()) {
      long unread = destination.intake().await(STALL_TIMEOUT, Deadline.UNLIMITED, progress);
      if (unread > 0) {
        throw new ServiceUnavailableException(
            "Nothing was sent, because the replicas have not read %d records, which %s must know. Check that they run, and 'delayline backlog'."
                .formatted(unread, condition.get()));
      }
    }
  }
}
