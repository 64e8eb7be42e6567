package io.delayline.config;

import io.delayline.model.DurationFormat;
import io.delayline.model.Route;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Checks the constraints that involve more than one setting. */
record ConfigValidator(RawSettings settings, Config config, long heapBytes) {
  void check() {
    ifValid(this::checkDeadLetterTopics, ConfigKeys.TOPIC);
    ifValid(this::checkTopicTargets, ConfigKeys.TOPIC);
    ifValid(this::checkLevels, ConfigKeys.HORIZON);
    ifValid(this::checkRetries, ConfigKeys.HORIZON, ConfigKeys.TOPIC);
    ifValid(
        this::checkShortDelay, ConfigKeys.TICK_VISIBILITY, ConfigKeys.TICK_PERIOD, ConfigKeys.LEAD);
    ifValid(this::checkCancelWindow, ConfigKeys.CANCEL, ConfigKeys.LEAD, ConfigKeys.MAX_CLOCK_SKEW);
    ifValid(this::checkEventsTopic, ConfigKeys.EVENTS_TOPIC, ConfigKeys.TOPIC);
    ifValid(this::checkBurstQueue, ConfigKeys.DELAY_QUEUE);
    checkHeap();
  }

  /** Skips a check that would compare a setting with the stand-in for an invalid one. */
  private void ifValid(Runnable check, ConfigKey<?>... inputs) {
    if (Stream.of(inputs).allMatch(settings::isValid)) {
      check.run();
    }
  }

  private void checkDeadLetterTopics() {
    ConfigValueType<String> topic = ConfigValueType.topic();
    for (Map.Entry<String, String> pair : config.topics().deadLetterByDelayTopic().entrySet()) {
      String deadLetterTopic = pair.getValue();
      if (config.topics().delayTopics().contains(deadLetterTopic)) {
        settings.reject(
            ConfigKeys.DEAD_LETTER_TOPIC,
            deadLetterTopic,
            "a topic that is not among the delay topics of DELAYLINE_TOPIC");
      }
      if (topic.parser().apply(deadLetterTopic).isEmpty()) {
        settings.reject(ConfigKeys.DEAD_LETTER_TOPIC, deadLetterTopic, topic.allowed());
      }
    }
  }

  /** A misspelled or forgotten delay topic must not be left open to every target. */
  private void checkTopicTargets() {
    Set<String> listed = config.rules().topicTargets().keySet();
    Set<String> topics = config.topics().delayTopics();
    if (!listed.isEmpty() && !listed.equals(topics)) {
      String variable = ConfigKeys.TOPIC_TARGETS.variable();
      settings.addProblem(
          variable,
          "%s has lists for %s, but DELAYLINE_TOPIC names %s. Give exactly these delay topics a list; NAME=* allows every target."
              .formatted(variable, listed, topics));
    }
  }

  private void checkLevels() {
    Duration horizon = config.rules().horizon();
    for (Duration level : config.rules().levels()) {
      if (level.compareTo(horizon) > 0) {
        settings.reject(
            ConfigKeys.LEVELS,
            DurationFormat.of(level),
            "levels up to DELAYLINE_HORIZON, which is " + DurationFormat.of(horizon));
      }
    }
  }

  private void checkRetries() {
    Duration horizon = config.rules().horizon();
    config
        .rules()
        .retries()
        .forEach((name, policy) -> {
          if (policy.maxTotalDelay().compareTo(horizon) > 0) {
            settings.reject(
                RetryPolicyKeys.of(name),
                DurationFormat.of(policy.maxTotalDelay()) + " in all",
                "up to DELAYLINE_HORIZON, which is " + DurationFormat.of(horizon));
          }
          policy
              .deadLetterTopic()
              .filter(config.topics().delayTopics()::contains)
              .ifPresent(topic -> {
                settings.reject(
                    RetryPolicyKeys.of(name),
                    "dead-letter=" + topic,
                    "a topic that is not among the delay topics of DELAYLINE_TOPIC");
              });
        });
  }

  /**
   * A row must reach the delay queue one lead time before it is due, even if it just missed a tick
   * and both the scheduler and the promoter fail once. The bound also exceeds the lead time plus
   * one second, so a record received early can always be requeued.
   */
  private void checkShortDelay() {
    Config.ParkingSettings parking = config.parking();
    Duration max = config.shortDelay().shortDelayMax();
    Duration sum =
        parking
            .tickVisibility()
            .multipliedBy(2)
            .plus(parking.tickPeriod())
            .plus(config.shortDelay().lead());
    if (max.compareTo(sum) <= 0) {
      settings.reject(
          ConfigKeys.SHORT_DELAY_MAX,
          DurationFormat.of(max),
          "more than 2 * DELAYLINE_TICK_VISIBILITY + DELAYLINE_TICK_PERIOD + DELAYLINE_LEAD, which is %s; raise it, to %s at most, or lower one of those"
              .formatted(
                  DurationFormat.of(sum),
                  DurationFormat.of(Duration.ofSeconds(Route.MAX_DELAY_SECONDS))));
    }
  }

  /**
   * Markers are read for whole seconds, up to one second before the lead time begins, and the
   * reader's and the writer's clocks may be skewed in opposite directions.
   */
  private void checkCancelWindow() {
    Duration window = config.cancellation().window();
    Duration min =
        config
            .shortDelay()
            .lead()
            .plus(config.service().maxClockSkew().multipliedBy(2))
            .plusSeconds(3);
    // A mode that is left to the table is checked when it is known.
    if (config.chosenCancelMode().filter(Config.CancelMode::honoursMarkers).isPresent()
        && window.compareTo(min) < 0) {
      settings.reject(
          ConfigKeys.CANCEL_WINDOW,
          DurationFormat.of(window),
          "at least DELAYLINE_LEAD + 2 * DELAYLINE_MAX_CLOCK_SKEW + 3s, which is "
              + DurationFormat.of(min));
    }
  }

  private void checkEventsTopic() {
    Optional<String> events = config.cancellation().eventsTopic();
    if (events.filter(config.topics().delayTopics()::contains).isPresent()
        || events.filter(config.deadLetterTopics()::contains).isPresent()) {
      settings.reject(
          ConfigKeys.EVENTS_TOPIC,
          events.orElseThrow(),
          "a topic that is neither a delay topic nor a dead-letter topic");
    }
    if (config.cancellation().history() && events.isEmpty()) {
      settings.reject(ConfigKeys.HISTORY, "on", "off, unless DELAYLINE_EVENTS_TOPIC is set");
    }
  }

  private void checkBurstQueue() {
    config
        .burst()
        .queue()
        .filter(config.shortDelay().delayQueue()::equals)
        .ifPresent(queue ->
            settings.reject(
                ConfigKeys.BURST_QUEUE, queue, "a queue other than DELAYLINE_DELAY_QUEUE"));
  }

  private void checkHeap() {
    long max = heapBytes / 10 * 3;
    long bytes = config.inFlight().bytesPerSide();
    long min = 4 << 20;
    if (bytes > max || bytes < min) {
      settings.reject(
          ConfigKeys.MAX_IN_FLIGHT_BYTES,
          Long.toString(bytes),
          "bytes, %s to %s, because intake and drain together may use 3/5 of the heap of %s bytes (-Xmx)"
              .formatted(min, max, heapBytes));
    }
  }
}
