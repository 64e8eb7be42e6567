package io.delayline.ops.query.find;

import io.delayline.config.Config;
import io.delayline.ops.fact.deadletter.DeadLetters;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.output.Outputs;
import io.delayline.ops.fact.topic.WrittenRangeScan;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.Replicas;

/** The facts and the ports of one search. Creating them reads nothing. */
public record FindSources(
    IdStateReader ids,
    Outputs outputs,
    DeadLetters deadLetters,
    WrittenRangeScan ranges,
    Replicas replicas) {
  Config config() {
    return ids.config();
  }

  Cluster cluster() {
    return ids.records().cluster();
  }
}
