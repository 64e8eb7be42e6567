package io.delayline.adapter.aws.dynamodb;

import io.delayline.runtime.Host;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

/** The real id index on its own table in memory, for tests that override some of its calls. */
public class TestIdIndex extends DynamoIdIndexStore {
  public TestIdIndex() {
    super(
        new DynamoCaller(
            new TestTable().client(),
            TestTable.NAME,
            new DynamoMetrics(new SimpleMeterRegistry()),
            Host.real()));
  }
}
