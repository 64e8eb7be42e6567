package io.delayline.adapter.aws.dynamodb;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.resilience.ResilientBacklogStore;
import io.delayline.resilience.ResilientCheckpointStore;
import io.delayline.resilience.ResilientChunkStore;
import io.delayline.resilience.ResilientIdIndexStore;
import io.delayline.resilience.ResilientJournalStore;
import io.delayline.resilience.ResilientMarkerStore;
import io.delayline.resilience.ResilientParkedStore;
import io.delayline.resilience.ResilientPurgeStore;
import io.delayline.resilience.ResourceCaller;
import io.delayline.resilience.StoreCaller;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.Host;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;

/**
 * The stores that share the DynamoDB table: rows, payload chunks, cancel markers, the id index, the
 * checkpoint, backlog counts, purge rules and the journal.
 *
 * <p>Every item but the purge rules has a {@code TableSchema}, and the enhanced client makes the
 * single-item puts and deletes. The other calls use the low-level client: reads need the raw
 * attributes to report a malformed item, queries and batch writes must tell a truncated response
 * from an empty one, and updates use expressions.
 *
 * @param warnings messages about table settings that work but add cost
 */
public record DynamoStores(
    String name,
    ParkedStore parkedStore,
    ChunkStore chunkStore,
    MarkerStore markerStore,
    SeriesStore idIndex,
    CheckpointStore checkpoints,
    BacklogStore backlog,
    PurgeStore purges,
    JournalStore journal,
    List<String> warnings) {
  public DynamoStores {
    warnings = List.copyOf(warnings);
  }

  /**
   * Validates the table and creates its stores.
   *
   * @throws io.delayline.runtime.ConfigurationException if the table is missing, access is denied,
   *     or the key schema is wrong
   * @throws io.delayline.model.ServiceUnavailableException if DynamoDB is unavailable or the table
   *     is still being created
   */
  public static DynamoStores open(DynamoClients clients, String table, MeterRegistry registry) {
    DynamoMetrics metrics = new DynamoMetrics(registry);
    List<String> warnings =
        TableValidator.validate(clients.client(), clients.region(), metrics, table);
    return of(new DynamoCaller(clients.client(), table, metrics, Host.real()), warnings);
  }

  /** Creates the stores without calling the table. They take their time from the host. */
  public static DynamoStores of(
      DynamoDbClient client, String table, Host host, MeterRegistry registry) {
    return of(new DynamoCaller(client, table, new DynamoMetrics(registry), host), List.of());
  }

  private static DynamoStores of(DynamoCaller calls, List<String> warnings) {
    return new DynamoStores(
        calls.table(),
        new DynamoParkedStore(calls),
        new DynamoChunkStore(calls),
        new DynamoMarkerStore(calls),
        new DynamoIdIndexStore(calls),
        new DynamoCheckpointStore(calls),
        new DynamoBacklogStore(calls),
        new DynamoPurgeStore(calls),
        new DynamoJournalStore(calls),
        warnings);
  }

  /** Like {@link #open}, but returns empty if the table does not exist. */
  public static Optional<DynamoStores> openIfExists(
      DynamoClients clients, String table, MeterRegistry registry) {
    try {
      return Optional.of(open(clients, table, registry));
    } catch (ConfigurationException e) {
      if (e.getCause() instanceof RuntimeException cause
          && AwsErrorClassifier.hasCode(cause, DynamoErrorCodes.MISSING_TABLE)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Returns the table with retries around every call, for command-line tools. */
  public DynamoStores withRetries() {
    Host host = Host.real();
    return through(() -> ResourceCaller.unmonitored(host));
  }

  /** Returns the table with each store's calls made by a caller from the supplier. */
  public DynamoStores through(Supplier<StoreCaller> callers) {
    return new DynamoStores(
        name,
        new ResilientParkedStore(parkedStore, callers.get()),
        new ResilientChunkStore(chunkStore, callers.get()),
        new ResilientMarkerStore(markerStore, callers.get()),
        new ResilientIdIndexStore(idIndex, callers.get()),
        new ResilientCheckpointStore(checkpoints, callers.get()),
        new ResilientBacklogStore(backlog, callers.get()),
        new ResilientPurgeStore(purges, callers.get()),
        new ResilientJournalStore(journal, callers.get()),
        warnings);
  }
}
