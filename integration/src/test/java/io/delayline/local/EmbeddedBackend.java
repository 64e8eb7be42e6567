package io.delayline.local;

import io.delayline.local.drill.AwsProxy;
import io.delayline.local.emulator.DynamoDbEmulator;
import io.delayline.local.emulator.SqsEmulator;
import io.delayline.testkit.InMemoryTable;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

/** Starts a new ElasticMQ or dynalite instance for each caller. */
record EmbeddedBackend() implements AwsTestBackend {
  /** For tests that limit lateness. With ids, dynalite takes seconds to answer under their load. */
  private static final String TABLE_IN_MEMORY = "local.table-in-memory";

  private static final Duration TABLE_LATENCY = Duration.ofMillis(5);

  @Override
  public AwsProxy sqs() {
    return AwsProxy.ofSqs(SqsEmulator.start(0));
  }

  @Override
  public AwsProxy dynamo(Path log) {
    AwsProxy dynamo = AwsProxy.ofDynamo(DynamoDbEmulator.start(0, log));
    if (Boolean.getBoolean(TABLE_IN_MEMORY)) {
      dynamo.fault(new InMemoryTable(TABLE_LATENCY));
    }
    return dynamo;
  }

  @Override
  public Set<EmulatorCapability> missingCapabilities() {
    return Set.of();
  }
}
