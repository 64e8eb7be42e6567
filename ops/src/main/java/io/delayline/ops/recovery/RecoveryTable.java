package io.delayline.ops.recovery;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.adapter.aws.dynamodb.TableMaintenance;

/** The installation's table, or a restored copy of it. */
public record RecoveryTable(DynamoStores stores, TableMaintenance maintenance) {}
