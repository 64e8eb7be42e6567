package io.delayline.cancel;

import io.delayline.model.RecordOrigin;
import java.time.Duration;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stored cancel request. It suppresses delivery once its state is {@link MarkerState#CANCELLED}.
 *
 * @param subject the {@link CancelKey} in its stored form
 * @param upTo the {@link #position}, whose topic may have a tag; messages written after it are
 *     unaffected
 */
public record CancelMarker(CancelMarkerKey key, String subject, RecordWriteOrder upTo) {
  private static final String SINGLE_MESSAGE_SUFFIX = " only";

  /** Starts a tag. No topic name contains it, and it sorts after every character that can. */
  private static final char TAG = '~';

  /** The start of a stored subject, up to the length of the id. */
  private static final Pattern SUBJECT_PREFIX = Pattern.compile("\\S+ \\S+ (\\d{1,3}):");

  /** The state changes once, from {@code ASKED} to one of the others. The names are stored. */
  public enum MarkerState {
    /** Undecided: the second may have been closed before the marker was written. */
    ASKED,

    /** In effect permanently, on every replica. */
    CANCELLED,

    /** Never takes effect, except as described at {@link CancelDecider#extendToDefinition}. */
    TOO_LATE
  }

  static CancelMarker of(CancelKey subject, RecordWriteOrder upTo) {
    return new CancelMarker(subject.markerKey(), subject.encoded(), upTo);
  }

  /** Returns the marker for a subject in its stored form. */
  static CancelMarker of(String subject, RecordWriteOrder upTo) {
    return new CancelMarker(CancelMarkerKey.of(cancelKeyOf(subject)), subject, upTo);
  }

  /**
   * Returns a marker for only the message at this position. Its subject has a suffix, so that a
   * release without such markers ignores it rather than cancelling other messages too.
   */
  static CancelMarker forSingleMessage(CancelKey subject, RecordWriteOrder position) {
    return new CancelMarker(
        subject.markerKey(), subject.encoded() + SINGLE_MESSAGE_SUFFIX, position);
  }

  /**
   * Returns a marker that covers the whole millisecond of this one, and so a mirror's copy of the
   * message too. A position has no order within its millisecond once its topic has a tag.
   *
   * @param tag distinguishes markers that have the same effect; at most 16 characters
   */
  CancelMarker withTag(String tag) {
    return withTopic(position().origin().topic() + TAG + tag);
  }

  boolean hasTag() {
    return upTo.origin().topic().indexOf(TAG) >= 0;
  }

  /** Returns the position of the cancel record, or of the message that the id index found. */
  public RecordWriteOrder position() {
    String topic = upTo.origin().topic();
    return hasTag() ? withTopic(topic.substring(0, topic.indexOf(TAG))).upTo : upTo;
  }

  private CancelMarker withTopic(String topic) {
    var origin = new RecordOrigin(topic, upTo.origin().partition(), upTo.origin().offset());
    return new CancelMarker(key, subject, new RecordWriteOrder(upTo.timestamp(), origin));
  }

  /** Returns the TTL for a retention that counts from the due second. */
  public Instant expiry(Duration retention) {
    return Instant.ofEpochSecond(key.second()).plus(retention);
  }

  Instant due() {
    return Instant.ofEpochMilli(Long.parseLong(subject.substring(0, subject.indexOf(' '))));
  }

  boolean isForSingleMessage() {
    return cancelKey().length() < subject.length();
  }

  /** Returns the stored form of the {@link CancelKey}, which is the subject without a suffix. */
  String cancelKey() {
    return cancelKeyOf(subject);
  }

  /** An id can end like the suffix, so the suffix is located by the id's length. */
  private static String cancelKeyOf(String subject) {
    if (!subject.endsWith(SINGLE_MESSAGE_SUFFIX)) {
      return subject;
    }
    Matcher prefix = SUBJECT_PREFIX.matcher(subject);
    int end = subject.length() - SINGLE_MESSAGE_SUFFIX.length();
    return prefix.lookingAt() && prefix.end() + Integer.parseInt(prefix.group(1)) == end
        ? subject.substring(0, end)
        : subject;
  }

  /** Returns the DynamoDB sort key, at most 870 bytes. */
  public String sortKey() {
    return subject + " " + upTo.timestamp().toEpochMilli() + " " + upTo.origin();
  }
}
