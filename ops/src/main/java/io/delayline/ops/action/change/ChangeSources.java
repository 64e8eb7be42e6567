package io.delayline.ops.action.change;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import io.delayline.config.Config;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.runtime.Host;
import java.time.Duration;
import java.time.Instant;

/** The facts and the ports of one command's changes. Creating them reads nothing. */
public record ChangeSources(
    IdStateReader ids, DeadLetters deadLetters, IntakeWait intake, Host host) {
  /** The replicas' settings. */
  Config config() {
    return ids.config();
  }

  Cluster cluster() {
    return ids.records().cluster();
  }

  DynamoStores stores() {
    return ids.table().stores();
  }

  Withdrawals withdrawals() {
    return ids.withdrawals();
  }

  Instant now() {
    return host.wall().instant();
  }

  Deadline deadline(Duration limit) {
    return Deadline.after(limit, host);
  }
}
