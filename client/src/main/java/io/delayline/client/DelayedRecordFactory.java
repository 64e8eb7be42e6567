package io.delayline.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Serializable;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Builds records for a delay topic, which you send with your own producer. Thread-safe, and
 * serializable so that a Flink function can hold it. No method modifies its arguments.
 *
 * <pre>{@code
 * var records = new DelayedRecordFactory("delay");
 * var order = new ProducerRecord<>("orders", "customer-7", "{\"order\": 42}");
 * producer.send(records.delay(order, Duration.ofMinutes(30)));
 * }</pre>
 *
 * <p>Give all records of an id the same key. A null key does not keep their order, so the factory
 * logs a warning for the first record with an id and a null key.
 *
 * <p>The producer passes the name of the <em>delay</em> topic to its serializers. Wrap one that
 * depends on the topic, such as that of a schema registry, in a {@link TargetTopicSerializer}.
 */
public final class DelayedRecordFactory implements Serializable {
  private static final long serialVersionUID = 1L;

  /** The relay keeps no more, and a long text could make the record too large to send. */
  private static final int MAX_FAILURE_LENGTH = 500;

  private static final String NO_OLD_ID = "Rescheduling needs the id of the old message.";

  /** The headers that would contradict a new target and due time. */
  private static final Set<ControlHeader> SUPERSEDED =
      EnumSet.complementOf(EnumSet.of(ControlHeader.ID, ControlHeader.EXPIRES_AFTER));

  private final String delayTopic;
  private final AtomicBoolean hasWarnedOfNullKey = new AtomicBoolean();

  /**
   * Creates a factory.
   *
   * @param delayTopic a topic that the relay reads; its default is {@code delay}
   */
  public DelayedRecordFactory(String delayTopic) {
    this.delayTopic = HeaderValues.notBlank(delayTopic, "delay topic");
  }

  /** Short for {@link #delay(ProducerRecord, Schedule)} with {@link Schedule#after}. */
  public <K, V> ProducerRecord<K, V> delay(ProducerRecord<K, V> record, Duration delay) {
    return delay(record, Schedule.after(delay));
  }

  /** Short for {@link #delay(ProducerRecord, Schedule)} with {@link Schedule#at}. */
  public <K, V> ProducerRecord<K, V> delay(ProducerRecord<K, V> record, Instant due) {
    return delay(record, Schedule.at(due));
  }

  /**
   * Returns a record that makes the relay deliver the given one later, with its topic, partition,
   * key, value and headers. Its timestamp is dropped, because an old one would shorten the delay.
   * Any {@code delay-*} headers that set another target, time or action are removed.
   *
   * <p>With {@link Schedule#every} or {@link Schedule#cron}, the record defines a series. It
   * replaces the series and all pending messages with the same target and id, and may have up to 64
   * KiB. The relay checks that size and its horizon, and dead-letters a record that exceeds them.
   *
   * @throws IllegalArgumentException if the record is already addressed to the delay topic, or if a
   *     series has no {@linkplain Schedule#withId id}
   */
  public <K, V> ProducerRecord<K, V> delay(ProducerRecord<K, V> record, Schedule schedule) {
    ProducerRecord<K, V> delayed = create(record.topic(), record.key(), record.value());
    for (Header header : record.headers()) {
      if (SUPERSEDED.stream().noneMatch(control -> control.key().equals(header.key()))) {
        delayed.headers().add(header);
      }
    }
    if (record.partition() != null) {
      ControlHeader.PARTITION.set(delayed, record.partition().toString());
    }
    schedule.applyTo(delayed);
    if (schedule.isSeries()) {
      requireId(delayed, "A series needs an id, by which you replace or stop it.");
    }
    warnOfNullKey(delayed);
    return delayed;
  }

  /**
   * Like {@link #delay(ProducerRecord, Schedule)}, but also returns a handle with which you can
   * cancel or reschedule the message.
   *
   * @throws IllegalArgumentException unless the record has a key, and the schedule is made with
   *     {@link Schedule#at} and has an {@linkplain Schedule#withId id}
   */
  public <K, V> ScheduledRecord<K, V> schedule(ProducerRecord<K, V> record, Schedule schedule) {
    if (schedule.isSeries()) {
      throw new IllegalArgumentException(
          "A series has no handle, because it has many due times. Use delay and stop.");
    }
    if (record.key() == null) {
      throw new IllegalArgumentException(
          "Without a key, a cancel can go to another partition than its message and miss it. Give"
              + " the record a key, such as its id.");
    }
    ProducerRecord<K, V> delayed = delay(record, schedule);
    String id = requireId(delayed, "A handle needs an id.");
    Optional<Instant> due = schedule.dueTime(record.topic(), id);
    if (due.isEmpty()) {
      throw new IllegalArgumentException(
          "A handle needs the exact due time, but Schedule.after counts from a timestamp that is"
              + " set later. Use Schedule.at(clock.instant().plus(delay)).");
    }
    return new ScheduledRecord<>(
        delayed, new MessageHandle<>(record.topic(), id, record.key(), due.get()));
  }

  /**
   * Like {@link #schedule}, but also cancels the message of the old handle. Once the send has
   * succeeded, store the new handle in its place. The relay needs cancellation enabled.
   *
   * <p>The relay tells the two messages apart by their due times. If you change only the content,
   * the new message is therefore due one millisecond later.
   *
   * @throws IllegalArgumentException also if the target, the id or the key differs from the old one
   */
  public <K, V> ScheduledRecord<K, V> reschedule(
      MessageHandle<K> old, ProducerRecord<K, V> record, Schedule schedule) {
    MessageHandle<K> handle = schedule(record, schedule).handle();
    if (!handle.topic().equals(old.topic())
        || !handle.id().equals(old.id())
        || !Objects.deepEquals(handle.key(), old.key())) {
      throw new IllegalArgumentException(
          "%s cannot replace %s. Keep the target, the id and the key, or cancel and schedule anew."
              .formatted(handle, old));
    }
    Schedule distinct = handle.due().equals(old.due()) ? schedule.oneMillisecondLater() : schedule;
    return new ScheduledRecord<>(
        reschedule(record, distinct, old.due()), schedule(record, distinct).handle());
  }

  /**
   * Like {@link #delay(ProducerRecord, Schedule)}, but also cancels all pending messages with the
   * same target and id, if there are any. The relay needs cancellation and the id index enabled.
   *
   * @throws IllegalArgumentException if there is no {@linkplain Schedule#withId id}
   */
  public <K, V> ProducerRecord<K, V> reschedule(ProducerRecord<K, V> record, Schedule schedule) {
    // A series replaces without the header, with which it would wait behind a backfill.
    return schedule.isSeries() ? delay(record, schedule) : replacement(record, schedule, "any");
  }

  /**
   * Like {@link #delay(ProducerRecord, Schedule)}, but also cancels the message with the same
   * target and id that is due at exactly {@code oldDue}. The relay needs cancellation enabled.
   *
   * @throws IllegalArgumentException if there is no {@linkplain Schedule#withId id}, if the new due
   *     time is the old one, or if the schedule is a series
   */
  public <K, V> ProducerRecord<K, V> reschedule(
      ProducerRecord<K, V> record, Schedule schedule, Instant oldDue) {
    if (schedule.isSeries()) {
      throw new IllegalArgumentException(
          "A series replaces everything with its id. Omit the old due time.");
    }
    String old = HeaderValues.dueTime(oldDue);
    ProducerRecord<K, V> replacement = replacement(record, schedule, old);
    Optional<Instant> due = schedule.dueTime(record.topic(), requireId(replacement, NO_OLD_ID));
    if (due.isPresent() && due.get().toEpochMilli() == Long.parseLong(old)) {
      throw new IllegalArgumentException(
          "The new due time equals the old one. To change only the content, add a millisecond"
              + " to the new due time.");
    }
    return replacement;
  }

  /**
   * Returns a record that stops the series with this target and id. It is the same record as {@link
   * #cancel(String, Object, String)}, so it also cancels the pending retries of occurrences.
   */
  public <K, V> ProducerRecord<K, V> stop(String topic, @Nullable K key, String id) {
    return cancel(topic, key, id);
  }

  /**
   * Returns a record that cancels all pending messages with this target and id, including their
   * retries. The relay needs cancellation and the id index enabled.
   *
   * <p>With the relay's default settings, a cancel, a replacement or a stop takes effect if it is
   * in the delay topic 30 seconds before the due time. If the relay lags, the message waits for it.
   * Without lag, 10 seconds are enough.
   *
   * @param topic the target topic of the messages
   * @param key their key, which keeps the cancel in order with them. Null does not.
   */
  public <K, V> ProducerRecord<K, V> cancel(String topic, @Nullable K key, String id) {
    ProducerRecord<K, V> cancel = create(topic, key, null);
    ControlHeader.ID.set(cancel, HeaderValues.id(id));
    ControlHeader.CANCEL.set(cancel, "true");
    warnOfNullKey(cancel);
    return cancel;
  }

  /**
   * Like {@link #cancel(String, Object, String)}, but only for the message that is due at exactly
   * this time. The relay needs no id index for it, but only with one can it report a miss. For a
   * series, it skips that one occurrence. The time must include any {@linkplain
   * Schedule#spreadOffset spread}. If it is wrong by a millisecond, the message is delivered, so
   * prefer {@link #cancel(MessageHandle)}.
   */
  public <K, V> ProducerRecord<K, V> cancel(String topic, @Nullable K key, String id, Instant due) {
    ProducerRecord<K, V> cancel = cancel(topic, key, id);
    Schedule.at(due).applyTo(cancel);
    return cancel;
  }

  /** Returns a record that cancels the handle's message. The relay needs no id index for it. */
  public <K, V> ProducerRecord<K, V> cancel(MessageHandle<K> handle) {
    return cancel(handle.topic(), handle.key(), handle.id(), handle.due());
  }

  /**
   * Returns a record that makes the relay return a failed record to its topic and partition after
   * the policy's next backoff. Commit the failed record's offset only after the send has succeeded.
   *
   * <p>The retry keeps the message's own id, so that cancelling by id covers it, unless the id
   * leaves no room for the attempt number within 256 bytes. It keeps all other headers, which hold
   * the attempt count, but not the expiry. After the policy's last step, the relay dead-letters it
   * as {@code RETRIES_EXHAUSTED}. Every consumer group of the topic receives the retry. A record
   * that {@linkplain DelayedHeaders#of(ConsumerRecord) inherited} its headers starts a new count.
   * The header {@code delayed-first-key} gives the retry the failed record's {@linkplain
   * DuplicateFilter#messageKeyOf message key}.
   *
   * @param policy the name of a retry policy of the relay
   */
  public <K, V> ProducerRecord<K, V> retry(
      ConsumerRecord<K, V> failed, String policy, Throwable cause) {
    return retry(failed, policy, cause, failed.topic());
  }

  /**
   * Like {@link #retry(ConsumerRecord, String, Throwable)}, but to a topic of your choice, so that
   * other consumer groups do not see the retry. A record from another topic is partitioned by key.
   */
  public <K, V> ProducerRecord<K, V> retry(
      ConsumerRecord<K, V> failed, String policy, Throwable cause, String retryTopic) {
    ProducerRecord<K, V> retry = create(retryTopic, failed.key(), failed.value());
    boolean inherited = DelayedHeaders.areInherited(failed);
    for (Header header : failed.headers()) {
      if (!header.key().startsWith(ControlHeader.PREFIX)
          && !DelayedHeaders.isFirstKey(header)
          && !(inherited && DelayedHeaders.isOfDelivery(header))) {
        retry.headers().add(header);
      }
    }
    DuplicateFilter.messageKeyOf(failed)
        .ifPresent(key -> retry.headers().add(DelayedHeaders.FIRST_KEY, key.getBytes(UTF_8)));
    if (retryTopic.equals(failed.topic())) {
      ControlHeader.PARTITION.set(retry, Integer.toString(failed.partition()));
    }
    ControlHeader.RETRY.set(retry, HeaderValues.notBlank(policy, "retry policy"));
    ControlHeader.FAILURE.set(retry, describe(cause));
    retryId(DelayedHeaders.of(failed)).ifPresent(id -> ControlHeader.ID.set(retry, id));
    return retry;
  }

  private static Optional<String> retryId(DelayedHeaders failed) {
    return failed.id().filter(id -> HeaderValues.isValidId(id + "#" + (failed.attempt() + 1)));
  }

  private static String describe(Throwable cause) {
    String full = Objects.requireNonNullElse(cause.toString(), ""); // An override may return null.
    int[] text = full.strip().codePoints().limit(MAX_FAILURE_LENGTH).toArray();
    return text.length == 0 ? cause.getClass().getName() : new String(text, 0, text.length);
  }

  private <K, V> ProducerRecord<K, V> replacement(
      ProducerRecord<K, V> record, Schedule schedule, String replaces) {
    ProducerRecord<K, V> replacement = delay(record, schedule);
    requireId(replacement, NO_OLD_ID);
    ControlHeader.REPLACES.set(replacement, replaces);
    return replacement;
  }

  private void warnOfNullKey(ProducerRecord<?, ?> record) {
    if (record.key() == null
        && record.headers().lastHeader(ControlHeader.ID.key()) != null
        && !hasWarnedOfNullKey.getAndSet(true)) {
      System.getLogger(DelayedRecordFactory.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "A record has a delay-id, but a null key. Such records go to any partition and lose"
                  + " their order, so a message that is sent together with a cancel or a"
                  + " replacement becomes a dead letter. Give all records of an id the same key,"
                  + " such as the id.");
    }
  }

  private static String requireId(ProducerRecord<?, ?> record, String reason) {
    Header id = record.headers().lastHeader(ControlHeader.ID.key());
    if (id == null || id.value() == null) {
      throw new IllegalArgumentException(reason + " Set it with Schedule.withId.");
    }
    return new String(id.value(), UTF_8);
  }

  private <K, V> ProducerRecord<K, V> create(String target, @Nullable K key, @Nullable V value) {
    if (target.equals(delayTopic)) {
      throw new IllegalArgumentException(
          "The target '%s' is the delay topic. Use the topic that the record is to be delivered to."
              .formatted(target));
    }
    ProducerRecord<K, V> record = new ProducerRecord<>(delayTopic, key, value);
    ControlHeader.TOPIC.set(record, HeaderValues.notBlank(target, "target topic"));
    return record;
  }
}
