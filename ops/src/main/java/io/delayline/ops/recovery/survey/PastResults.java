package io.delayline.ops.recovery.survey;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.config.Config;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.Sha256;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.PositionSet;
import io.delayline.ops.base.terminal.ProgressReporter;
import io.delayline.ops.fact.output.Coverage;
import io.delayline.ops.fact.output.Output;
import io.delayline.ops.fact.output.Outputs;
import io.delayline.ops.recovery.context.RecoveryContext;
import io.delayline.ops.recovery.context.SourceReader;
import io.delayline.order.RecordPosition;
import io.delayline.runtime.ConfigurationException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the replicas have already told users: deliveries and dead letters. A recovery does not
 * contradict them. It also works without them, so a topic that cannot be read is only reported.
 * Thread-safe.
 */
public final class PastResults {
  /**
   * The codes with which only intake rejects a request, and which depend on the time or the
   * settings of that moment. A replacement with another code may have cancelled its message first.
   */
  private static final Set<String> REJECTED_BY_INTAKE =
      Stream.of(
              RejectReason.BAD_TIME,
              RejectReason.TOO_FAR,
              RejectReason.MISSING_TIME,
              RejectReason.BAD_HEADER,
              RejectReason.BAD_ID,
              RejectReason.RETRY_UNKNOWN,
              RejectReason.RETRIES_EXHAUSTED)
          .map(RejectReason::name)
          .collect(Collectors.toSet());

  /**
   * What a target has received.
   *
   * @param readFrom the timestamp from which the deliveries are known
   * @param completeSince the target may have deleted the records that it received earlier
   */
  private record Target(
      PositionSet delivered, PositionSet beforeCutoff, Instant readFrom, Instant completeSince) {}

  private final RecoveryContext context;
  private final Map<String, Target> targets = new ConcurrentHashMap<>();

  /**
   * The origins of the dead-lettered records, so that other records need not be hashed. A dead
   * letter does not state its record's timestamp.
   */
  private final PositionSet deadOrigins = new PositionSet();

  /** For each dead letter's {@link #hash}, whether the record has had no effect as a request. */
  private final Map<Long, Boolean> deadLetters = new HashMap<>();

  private final Set<String> unreadTopics = new ConcurrentSkipListSet<>();
  private Instant deadLettersSince = Instant.MIN;

  private PastResults(RecoveryContext context) {
    this.context = context;
  }

  /**
   * Reads the dead-letter topics. Targets are read when they are first asked about.
   *
   * @param deadLettersFrom empty for all dead letters
   */
  public static PastResults read(RecoveryContext context, Optional<Instant> deadLettersFrom) {
    var results = new PastResults(context);
    Config config = context.config();
    for (String topic : config.deadLetterTopics()) {
      results.read(topic, deadLettersFrom, results::onDeadLetter);
      results.deadLettersSince =
          Collections.max(
              List.of(
                  results.deadLettersSince,
                  results.completeSince(topic),
                  results.unreadTopics.contains(topic) ? Instant.MAX : Instant.MIN));
    }
    return results;
  }

  /** Returns results that know no dead letters. */
  static PastResults ofTargets(RecoveryContext context) {
    return new PastResults(context);
  }

  /** Returns false if the topic cannot be read, which the plan then reports. */
  boolean read(String topic, Optional<Instant> since, Consumer<Output> visitor) {
    try (var _ = ProgressReporter.start("Reading past results in the topic " + topic)) {
      var outputs = new Outputs(context.cluster(), context.host().wall());
      if (outputs.scan(topic, since, visitor) instanceof Coverage.Scanned) {
        return true;
      }
      unreadTopics.add(topic);
      return false;
    }
  }

  /** The time since which a topic has every record that the relay wrote to it. */
  Instant completeSince(String topic) {
    try {
      return context.retention().completeSince(topic).orElse(Instant.MIN);
    } catch (ConfigurationException | ServiceUnavailableException _) {
      unreadTopics.add(topic);
      return Instant.MIN;
    }
  }

  /**
   * Notes a dead letter. A dead letter for unreadable data matches no record, so the messages in
   * that data are restored.
   */
  private void onDeadLetter(Output output) {
    SourceRecord letter = output.record();
    boolean hadNoEffect =
        !HeaderNormalizer.contains(letter.headers(), HeaderNames.REPLACES)
            || REJECTED_BY_INTAKE.contains(
                Header.lastText(letter.headers(), HeaderNames.DELAYED_ERROR).orElse(""));
    output
        .origin()
        .ifPresent(origin -> {
          deadOrigins.add(new RecordPosition(Instant.EPOCH, origin));
          deadLetters.put(hash(origin, letter), hadNoEffect);
        });
  }

  /** The origin alone is not enough, because a recreated or truncated topic reuses offsets. */
  private static long hash(RecordOrigin origin, SourceRecord content) {
    MessageDigest hash = Sha256.newDigest();
    hash.update(origin.toString().getBytes(UTF_8));
    Stream.concat(
            Stream.of(content.key(), content.value()),
            content.headers().stream()
                .filter(header -> header.name().startsWith(HeaderNames.CONTROL_PREFIX))
                .map(Header::value))
        .filter(Objects::nonNull)
        .forEach(hash::update);
    return ByteBuffer.wrap(hash.digest()).getLong();
  }

  boolean hasDeadLetterAt(RecordOrigin origin) {
    return deadOrigins.contains(new RecordPosition(Instant.EPOCH, origin));
  }

  private Optional<Boolean> deadLetterOf(SourceRecord record) {
    return hasDeadLetterAt(record.origin())
        ? Optional.ofNullable(deadLetters.get(hash(record.origin(), record)))
        : Optional.empty();
  }

  /** Returns whether the record was dead-lettered and has cancelled nothing. */
  public boolean wasRejected(SourceRecord record) {
    return deadLetterOf(record).orElse(false);
  }

  boolean isDeadLetter(SourceRecord record) {
    return deadLetterOf(record).isPresent();
  }

  /**
   * Returns whether the record was certainly never dead-lettered: the dead-letter topics would
   * still retain its dead letter, but have none.
   */
  boolean wasNeverDeadLetter(SourceRecord record) {
    return record.timestamp().isAfter(deadLettersSince) && !hasDeadLetterAt(record.origin());
  }

  /** Whether the target has received the message. Not for occurrences of series. */
  boolean wasDelivered(DelayedMessage message) {
    return (message.due().isBefore(context.now())
            || SourceReader.takesDelayFromSettings(message.source()))
        && target(message).delivered().contains(RecordPosition.of(message.source()));
  }

  /** Whether a message that was due before the cutoff had also arrived by then. */
  boolean wasDeliveredBeforeCutoff(DelayedMessage message) {
    return target(message.target().topic(), message.due())
        .beforeCutoff()
        .contains(RecordPosition.of(message.source()));
  }

  /** Whether the target proves that it has not received a message due before the cutoff. */
  boolean wasNeverDelivered(DelayedMessage message) {
    String topic = message.target().topic();
    Target target = target(topic, message.due().minus(context.config().service().maxClockSkew()));
    return !target.delivered().contains(RecordPosition.of(message.source()))
        && message.due().isAfter(target.completeSince())
        && !unreadTopics.contains(topic);
  }

  /** Whether compaction or retention may have removed the message from its target. */
  boolean isUnverifiable(DelayedMessage message) {
    Instant sent = Collections.max(List.of(message.due(), message.source().timestamp()));
    return message.due().isBefore(context.startedAt())
        && sent.isBefore(target(message).completeSince());
  }

  /**
   * Returns the deliveries to the message's target, and reads them if necessary. Under other
   * settings, the message may have been due at any time after it was written, so the read may start
   * that early.
   */
  private Target target(DelayedMessage message) {
    Instant written = message.source().timestamp();
    boolean mayBeEarlier =
        SourceReader.takesDelayFromSettings(message.source())
            && written.isBefore(context.cutoff())
            && (message.due().isBefore(context.cutoff())
                || !context.settings().areKnownAt(written));
    return target(message.target().topic(), mayBeEarlier ? written : context.cutoff());
  }

  private Target target(String topic, Instant from) {
    return targets.compute(
        topic,
        (_, known) ->
            known != null && !known.readFrom().isAfter(from) ? known : readTarget(topic, from));
  }

  /**
   * Reads the deliveries to a target. Goes twice as far back from the cutoff as is needed, so that
   * the target rarely has to be read again.
   */
  private Target readTarget(String topic, Instant needed) {
    Instant from =
        Collections.max(
            List.of(Instant.EPOCH, needed.minus(Duration.between(needed, context.cutoff()))));
    var delivered = new PositionSet();
    var beforeCutoff = new PositionSet();
    read(
        topic,
        Optional.of(from),
        output -> {
          Optional<RecordPosition> position = output.position();
          position.ifPresent(delivered::add);
          if (output.record().timestamp().isBefore(context.cutoff())) {
            position.ifPresent(beforeCutoff::add);
          }
        });
    return new Target(delivered, beforeCutoff, from, completeSince(topic));
  }

  /** Makes the next lookup for each target read that topic again. */
  void forgetTargets() {
    targets.replaceAll((_, old) ->
        new Target(old.delivered(), old.beforeCutoff(), Instant.MAX, old.completeSince()));
  }

  /** The targets that may have deleted deliveries since the cutoff. */
  List<String> incompleteTargets() {
    return targets.entrySet().stream()
        .filter(target ->
            target
                .getValue()
                .completeSince()
                .isAfter(Collections.min(List.of(context.cutoff(), target.getValue().readFrom()))))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }

  List<String> unreadTopics() {
    return List.copyOf(unreadTopics);
  }
}
