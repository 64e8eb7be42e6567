package io.delayline.adapter.aws.dynamodb;

import java.util.Map;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * The table's attribute names and reserved keys, with factories for attribute values. No reserved
 * partition key or prefix can collide with a row's due key. See docs/maintainer/storage.md.
 */
public final class TableAttributes {
  /** The partition key (S): a row's due key, or a reserved key such as {@link #CONTROL}. */
  public static final String PK = "pk";

  /** The sort key (S). */
  public static final String SK = "sk";

  /** Row and index attribute (N): the earliest due time, in epoch milliseconds. */
  static final String DUE = "due";

  /** Index attribute (N): the due time that a message replaces, in epoch milliseconds. */
  static final String MOVED_FROM = "movedFrom";

  static final String SKIP = "skip1";

  /** Row attribute (N): the number of records. */
  static final String COUNT = "count";

  /** Row attribute (B): the encoded bundle. */
  public static final String BUNDLE = "bundle";

  /** Chunk attribute (B): the bytes. Also every chunk's sort key and partition key prefix. */
  static final String CHUNK = "chunk";

  /** The table's TTL attribute (N), in epoch seconds. */
  static final String EXPIRES_AT = "expiresAt";

  /** Row attribute (N): identifies the write, for rollbacks. */
  static final String STAMP = "stamp";

  /** Frontier, cursor and cancel watermark attribute (N), in epoch seconds. */
  static final String SECOND = "second";

  /** Frontier attribute (N): the shard count. */
  static final String SHARDS = "shards";

  /** Cursor attribute (S): the last promoted sort key; absent at the start of a second. */
  static final String AFTER = "after";

  /** The partition key of the frontier, the cursors, the cancel watermark and the logs. */
  static final String CONTROL = "control";

  /** The sort key of the frontier. */
  static final String FRONTIER = "frontier";

  /** The sort key prefix of cursors, followed by the shard number. */
  static final String CURSOR = "cursor#";

  /** The partition key of the backlog counts. Their sort key is the hour, in epoch seconds. */
  static final String BACKLOG = "backlog";

  /** The sort key of the cancel watermark. */
  static final String CANCEL_WATERMARK = "cancels";

  /** The sort key prefix of a delay topic's log, followed by the topic's name. */
  static final String LOG = "log1#";

  /** Log attribute (S): the ids of the cluster and the topic. */
  static final String LOG_ID = "logId";

  /** Log attribute (N), in epoch milliseconds: earlier records may come from another log. */
  static final String SINCE = "since";

  /** Pack attribute (B): the encoded cancel markers. */
  static final String PACK = "pack";

  /** Marker and log pack attribute (S): the state's name in lower case. */
  static final String STATE = "state";

  /** Marker and series list attribute (S): identifies the message to cancel, or the series. */
  static final String SUBJECT = "subject";

  /** Marker attribute (N), in epoch milliseconds: messages created later are not cancelled. */
  static final String UP_TO = "upTo";

  /** Marker and index attribute (S): the origin of the record. */
  static final String BY = "by";

  /** The partition key prefix of the id index, which ends with the format version. */
  static final String ID_INDEX = "id1";

  /** Index attribute (N): the record's timestamp, in epoch milliseconds. */
  static final String CREATED = "created";

  /** Index attribute (S): what a retry appends to its {@code delay-id}. */
  static final String ID_SUFFIX = "suffix";

  /** Index attribute (M of S) of a definition: the headers that determine its due times. */
  static final String SCHEDULE = "schedule";

  /** Index attribute (N) of a definition: the latest claimed due time, in epoch milliseconds. */
  static final String CLAIMED = "claimed";

  /** Index attribute (S) of a definition: the token of the copy that has the latest claim. */
  static final String TOKEN = "token";

  /** Index attribute (N) of a definition: its predecessor's last claim, in epoch milliseconds. */
  static final String STARTS_AFTER = "startsAfter";

  /** Index attribute (N) of a definition: the end of the series, in epoch milliseconds. */
  static final String ENDS_AT = "endsAt";

  /** Index attribute (N) of a definition: 1 once its {@link DefinitionItem} is written. */
  static final String STORED = "stored";

  /** Index attribute (N) of a definition: the time of a late claim, in epoch milliseconds. */
  static final String CLAIMED_AT = "claimedAt";

  /** Index attribute (N) of a definition: when the sweep sent a copy, in epoch milliseconds. */
  static final String CONTINUED_AT = "continuedAt";

  /** Index attribute (S) of a definition: earlier claims' tokens, separated by spaces. */
  static final String KEPT = "kept";

  /** The partition key prefix of stored definitions, which ends with the format version. */
  static final String DEFINITION = "definition1";

  /** The partition key prefix of the list of series, which ends with the format version. */
  static final String SERIES_LIST = "series1";

  /** The partition key prefix of the journal, with the format version. The kind follows. */
  static final String JOURNAL = "journal1#";

  private TableAttributes() {}

  /** Backlog attribute (N): the number of cancels for this minute of the hour. */
  static String cancelled(int minute) {
    return "c%02d".formatted(minute);
  }

  /** Backlog attribute (N): the number of records due in this minute of the hour. */
  static String records(int minute) {
    return "r%02d".formatted(minute);
  }

  /** Backlog attribute (N): the size of the records due in this minute of the hour. */
  static String bytes(int minute) {
    return "b%02d".formatted(minute);
  }

  static Map<String, AttributeValue> key(String pk, String sk) {
    return Map.of(PK, text(pk), SK, text(sk));
  }

  static AttributeValue text(String value) {
    return AttributeValue.fromS(value);
  }

  static AttributeValue number(long value) {
    return AttributeValue.fromN(Long.toString(value));
  }
}
