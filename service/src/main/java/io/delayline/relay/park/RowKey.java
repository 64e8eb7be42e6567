package io.delayline.relay.park;

import io.delayline.model.RowPartitionKey;

/** The primary key of a row. */
public record RowKey(RowPartitionKey key, String sortKey) {}
