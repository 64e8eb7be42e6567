package io.delayline.adapter.aws.dynamodb;

import io.delayline.feature.purge.PurgeStore;

/** The kinds of item in the table, by their partition keys. */
public enum ItemKind {
  ROWS,
  CHUNKS,
  MARKERS,
  INDEX,
  /** The frontier, the cursors, the cancel watermark and the logs of the delay topics. */
  CONTROL,
  PURGES,
  BACKLOG,
  JOURNAL;

  public static ItemKind of(String partitionKey) {
    if (Character.isDigit(partitionKey.charAt(0))) {
      return ROWS;
    }
    int end = partitionKey.indexOf('#');
    return switch (end < 0 ? partitionKey : partitionKey.substring(0, end)) {
      case TableAttributes.CHUNK -> CHUNKS;
      case "cancel", "cancellog1", "cancelwindow1" -> MARKERS;
      case TableAttributes.ID_INDEX, TableAttributes.DEFINITION, TableAttributes.SERIES_LIST ->
          INDEX;
      case TableAttributes.CONTROL -> CONTROL;
      case PurgeStore.PARTITION_KEY -> PURGES;
      case TableAttributes.BACKLOG -> BACKLOG;
      case "journal1" -> JOURNAL;
      default ->
          throw new AssertionError("Add the partition key '" + partitionKey + "' to ItemKind.");
    };
  }
}
