package io.delayline.ops.action.send;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.settings.DelayTopicSelector;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.Cluster;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Sends one input, or shows what that would do. An instance serves one call. */
public final class SendOperation {
  private static final int DRY_RUN_WARNINGS_PER_CODE = 10;

  /** How long the consumer lag may stand still. It covers a rebalance after a crash. */
  private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

  /** Replicas without lag commit within this time. */
  private static final Duration COMMIT_TIME = Duration.ofSeconds(3);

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
      InstantSource wall) {}

  private final Destination destination;
  private final SendInput input;
  private final Consumer<String> warnings;
  private final Consumer<String> progress;
  private final RejectionForecast forecast;
  private final Map<String, String> delayTopicsByTarget = new HashMap<>();
  private @Nullable KnownIds ids;

  /**
   * @param warnings is also called by the thread that reads the input
   */
  public SendOperation(
      Destination destination,
      SendInput input,
      Consumer<String> warnings,
      Consumer<String> progress) {
    this.destination = destination;
    this.input = input;
    this.warnings = warnings;
    this.progress = progress;
    this.forecast = RejectionForecast.of(destination.settings(), destination.cluster());
  }

  /**
   * Checks the whole input, and sends nothing.
   *
   * @param rate as for {@link #send}; it only limits the size of a lookup
   */
  public SendFindings dryRun(int rate) {
    RecordChecker checker = checker(DRY_RUN_WARNINGS_PER_CODE);
    RecordSource records = records(true, rate);
    checker.warnIfRulesAreUnknown();
    DryRunResult checked = DryRunResult.of(records, checker, progress);
    var nothingSent = new SendResult(0, null, null, checker.rejections(), null);
    boolean succeeded = checked.badLines() == 0 && checker.rejections().isEmpty();
    return findings(nothingSent, checker, checked, succeeded);
  }

  /**
   * Sends the records up to the first failure.
   *
   * @param rate records per second; 0 for unlimited
   * @param stop is installed before the first record is written
   */
  public SendFindings send(int rate, StopSignal stop) {
    RecordChecker checker = checker(1);
    RecordSource records = records(false, rate);
    try (var producer = destination.cluster().producer()) {
      stop.install();
      SendResult result = new BulkSender(producer, checker, stop).send(records, rate, progress);
      return findings(
          result, checker, null, result.failure() == null && !checker.hasCertainRejection());
    }
  }

  private SendFindings findings(
      SendResult result, RecordChecker checker, @Nullable DryRunResult checked, boolean succeeded) {
    return new SendFindings(
        delayTopicsByTarget.values().stream().distinct().sorted().toList(),
        result,
        checker.summary(),
        ids == null ? null : ids.counts(),
        checked,
        succeeded);
  }

  private RecordChecker checker(int warningsPerCode) {
    UnaryOperator<String> delayTopicOf =
        target -> delayTopicsByTarget.computeIfAbsent(target, this::selectDelayTopic);
    String target = input.defaults().target();
    if (!target.isEmpty()) { // Describes both now, so that a failure occurs before any send.
      var _ = delayTopicOf.apply(target);
      var _ = forecast.topic(target);
    }
    boolean replaces = input.condition().equals(Optional.of(SendCondition.IF_PENDING));
    return new RecordChecker(
        forecast, delayTopicOf, replaces, warningsPerCode, warnings, destination.wall());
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

  private RecordSource records(boolean isDryRun, int rate) {
    return switch (input) {
      case SendInput.Copies(var record, int count) -> RecordSource.copies(record, count);
      case SendInput.Lines(var in, var defaults, boolean isJson, long fromLine, var condition) -> {
        awaitEarlierInput();
        var lines = new LineRecords(in, defaults, isJson, fromLine, warnings);
        ids =
            new KnownIds(
                new RepeatedIds(lines, condition, warnings),
                destination.ids(),
                new KnownIds.Options(condition, isDryRun, rate, fromLine == 1),
                warnings,
                destination.wall());
        yield ids;
      }
    };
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
    } else if (input.defaults().id() != null && withoutTable.isEmpty() && mayHaveFixedTimes()) {
      try {
        var _ = destination.intake().await(COMMIT_TIME, COMMIT_TIME, progress);
      } catch (ConfigurationException | ServiceUnavailableException _) {
        // A sender needs no access to the consumer group.
      }
    }
  }

  private boolean mayHaveFixedTimes() {
    Header due = input.defaults().due();
    return due == null || due.name().equals(HeaderNames.UNTIL);
  }
}
