package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsResourceProbe;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Reads when a table was created. DynamoDB always restores a backup into a new table. */
public final class TableCreationReader {
  private final DynamoClients clients;
  private final String table;
  private final AwsResourceProbe probe;

  public TableCreationReader(DynamoClients clients, String table, MeterRegistry registry) {
    this.clients = clients;
    this.table = table;
    this.probe = TableValidator.probe(clients.region(), new DynamoMetrics(registry), table);
  }

  /**
   * Also succeeds while the table is still being restored.
   *
   * @throws io.delayline.runtime.ConfigurationException if the table is missing or access is denied
   * @throws io.delayline.model.ServiceUnavailableException if DynamoDB is unavailable
   */
  public Instant read() {
    return TableValidator.describe(clients.client(), probe, table)
        .creationDateTime()
        .truncatedTo(ChronoUnit.MILLIS);
  }
}
