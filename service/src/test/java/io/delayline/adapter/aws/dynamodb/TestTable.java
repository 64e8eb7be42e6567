package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.events.LifecycleEventRecorder;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeMonitor;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.SendOutcome;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.queue.FakeDelayQueue;
import io.delayline.relay.queue.FaultScript;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.FakeHost;
import io.delayline.runtime.FakeSleeper;
import io.delayline.runtime.ManualClock;
import io.delayline.testkit.table.InMemoryDynamoDb;
import io.delayline.testkit.table.RequestExecutor;
import io.delayline.testkit.table.TableBehavior;
import io.delayline.testkit.table.TableErrors;
import io.delayline.testkit.table.TableItems;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.ConditionalCheckFailedException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementResponse;
import software.amazon.awssdk.services.dynamodb.model.QueryResponse;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

/**
 * The real stores on a table in memory, with scripted faults and request counts. A request that
 * DynamoDB would reject as invalid fails the test. Thread-safe.
 */
public class TestTable {
  public static final String NAME = "delayline";

  private final TableItems items;
  private final FakeHost host = new FakeHost(new ManualClock(Instant.EPOCH));
  private final DynamoStores stores;
  private final FaultScript<TableCall> script = new FaultScript<>();
  private final Map<TableCall, Integer> itemsRead = new EnumMap<>(TableCall.class);
  private final Set<WriteRequest> invalidEntries = new HashSet<>();
  private volatile int pageItems = Integer.MAX_VALUE;
  private volatile int chunkBytes = ChunkStore.MAX_CHUNK_BYTES;
  private volatile boolean unavailable;

  public TestTable() {
    this(new TableItems(NAME));
  }

  @SuppressWarnings("this-escape") // Creating the stores makes no request.
  public TestTable(TableItems items) {
    this.items = items;
    this.stores = DynamoStores.of(client(), items.name(), host, new SimpleMeterRegistry());
  }

  public final RequestExecutor client() {
    return this::executeWithScript;
  }

  public DynamoStores stores() {
    return stores;
  }

  /** Returns the stores with retries, which take no real time. */
  public DynamoStores storesWithRetries() {
    return stores.through(() -> ResourceCaller.unmonitored(host));
  }

  public ParkedStore rows() {
    return stores.parkedStore();
  }

  public ChunkStore chunks() {
    return withChunkSize(stores.chunkStore());
  }

  public MarkerStore markers() {
    return stores.markerStore();
  }

  public SeriesStore idIndex() {
    return stores.idIndex();
  }

  public CheckpointStore checkpoints() {
    return stores.checkpoints();
  }

  public BacklogStore backlog() {
    return stores.backlog();
  }

  public PurgeStore purges() {
    return stores.purges();
  }

  public JournalStore journal() {
    return stores.journal();
  }

  public TableItems items() {
    return items;
  }

  public TableContents contents() {
    return new TableContents(items);
  }

  public TableEditor editor() {
    return new TableEditor(items);
  }

  /** Creates a monitor of the purge rules, which has not read them yet. */
  public PurgeMonitor newPurgeMonitor(ManualClock clock, MeterRegistry registry) {
    return new PurgeMonitor(
        purges(),
        clock,
        clock::nanos,
        new FakeSleeper(clock),
        LifecycleEventRecorder.NONE,
        registry);
  }

  public void setPurges(List<PurgeRule> rules) {
    setPurges(rules, List.of());
  }

  /** Replaces the purge rules, as an operator does. */
  public void setPurges(List<PurgeRule> rules, List<PurgeRule> ended) {
    var _ = purges().replace(new PurgeRules(purges().read().revision() + 1, rules, ended));
  }

  /** Lowers the chunk size, so that tests can use small payloads. */
  public void chunkBytes(int maxBytes) {
    chunkBytes = maxBytes;
  }

  /** Returns the store with the chunk size of this table. */
  public ChunkStore withChunkSize(ChunkStore store) {
    return new ChunkStore() {
      @Override
      public int chunkBytes() {
        return chunkBytes;
      }

      @Override
      public SendOutcome put(Chunk chunk) {
        assertThat(chunk.bytes()).as("a chunk").isNotEmpty().hasSizeLessThanOrEqualTo(chunkBytes);
        return store.put(chunk);
      }

      @Override
      public Optional<byte[]> read(ChunkKey key) {
        return store.read(key);
      }

      @Override
      public SendOutcome delete(ChunkKey key) {
        return store.delete(key);
      }
    };
  }

  /** Limits the items per page. A page that reaches the limit always has a last evaluated key. */
  public void pageItems(int limit) {
    pageItems = limit;
  }

  /** Makes every request fail, or succeed again. */
  public void unavailable(boolean value) {
    unavailable = value;
  }

  /**
   * Appends faults to the script. Each fails one request of this kind. {@code PARTLY_REJECTED} also
   * makes every second entry of a batch invalid until {@link #heal}.
   */
  public synchronized void fail(TableCall call, FakeDelayQueue.CallFault... faults) {
    script.fail(call, faults);
  }

  /** Discards the remaining scripted faults. */
  public synchronized void heal() {
    script.clearFaults();
    invalidEntries.clear();
  }

  /** Runs an action before each later request of this kind takes effect. */
  public synchronized void during(TableCall call, Runnable action) {
    script.during(call, action);
  }

  /** Runs an action before the next request of this kind takes effect. */
  public void duringNext(TableCall call, Runnable action) {
    during(
        call,
        () -> {
          during(call, () -> {});
          action.run();
        });
  }

  /** How many requests of this kind have arrived, the failed ones included. */
  public synchronized int calls(TableCall call) {
    return script.calls(call);
  }

  /** How many items the queries of this kind have returned. */
  public synchronized int itemsRead(TableCall call) {
    return itemsRead.getOrDefault(call, 0);
  }

  private DynamoDbResponse executeWithScript(DynamoDbRequest request) {
    return execute(TableCall.of(request), request, new ScriptedBehavior(false));
  }

  /** Counts a request, applies its scripted fault, and otherwise answers it with this behavior. */
  protected synchronized DynamoDbResponse execute(
      TableCall call, DynamoDbRequest request, TableBehavior behavior) {
    FakeDelayQueue.CallFault fault = script.begin(call);
    if (unavailable) {
      throw TableErrors.serverError();
    }
    return switch (fault) {
      case null -> answer(call, request, behavior);
      case THROTTLED -> throw TableErrors.throttled();
      case LOST_REQUEST -> throw TableErrors.timedOut();
      case LOST_RESPONSE -> {
        try {
          answer(call, request, behavior);
        } catch (ConditionalCheckFailedException _) {
          // That response is lost too.
        }
        throw TableErrors.timedOut();
      }
      case PARTLY_REFUSED -> answer(call, request, new ScriptedBehavior(true));
      case PARTLY_REJECTED -> {
        if (request instanceof BatchWriteItemRequest batch) {
          List<WriteRequest> entries = TableCall.entriesOf(batch);
          for (int i = 1; i < entries.size(); i += 2) {
            invalidEntries.add(entries.get(i));
          }
        }
        throw TableErrors.invalid("scripted");
      }
    };
  }

  /** Rejects a whole batch for one invalid entry, as DynamoDB does. */
  private void rejectInvalidEntries(DynamoDbRequest request) {
    if (request instanceof BatchWriteItemRequest batch
        && !invalidEntries.isEmpty()
        && TableCall.entriesOf(batch).stream().anyMatch(invalidEntries::contains)) {
      throw TableErrors.invalid("scripted");
    }
  }

  private DynamoDbResponse answer(TableCall call, DynamoDbRequest request, TableBehavior behavior) {
    rejectInvalidEntries(request);
    try {
      DynamoDbResponse response = new InMemoryDynamoDb(items, behavior).execute(request);
      if (response instanceof QueryResponse page) {
        itemsRead.merge(call, page.items().size(), Integer::sum);
      } else if (response instanceof ExecuteStatementResponse page) {
        itemsRead.merge(call, page.items().size(), Integer::sum);
      }
      return response;
    } catch (DynamoDbException e) {
      // A batch of the id index may repeat a key. The adapter then writes item by item.
      boolean isExpected =
          call == TableCall.PUT_INDEX_ENTRY
              && TableErrors.REPEATED_KEY.equals(e.awsErrorDetails().errorMessage());
      if (AwsErrorClassifier.hasCode(e, Set.of("ValidationException")) && !isExpected) {
        throw new AssertionError("DynamoDB rejects this " + call + ": " + e.getMessage(), e);
      }
      throw e;
    }
  }

  /** The behavior during one request. */
  private final class ScriptedBehavior implements TableBehavior {
    private final boolean refusesOddEntries;
    private int entries;

    ScriptedBehavior(boolean refusesOddEntries) {
      this.refusesOddEntries = refusesOddEntries;
    }

    @Override
    public OptionalInt shortPage(int size) {
      return size >= pageItems ? OptionalInt.of(pageItems) : OptionalInt.empty();
    }

    @Override
    public boolean admitsWrite(String partitionKey) {
      return entries++ % 2 == 0 || !refusesOddEntries;
    }
  }
}
