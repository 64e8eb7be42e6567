package io.delayline.sim.harness.fake;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.model.RowPartitionKey;
import io.delayline.relay.checkpoint.Cursor;
import io.delayline.relay.park.ParkedStore;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.ServiceBehavior;
import io.delayline.sim.harness.oracle.TableWriteObserver;
import io.delayline.testkit.table.TableBehavior;
import io.delayline.testkit.table.TableErrors;
import io.delayline.testkit.table.TableItems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import software.amazon.awssdk.services.dynamodb.model.BatchWriteItemRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbRequest;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbResponse;
import software.amazon.awssdk.services.dynamodb.model.ExecuteStatementRequest;

/**
 * The table that all replicas share, with the limits of its partitions and an optional write rate
 * limit. The inherited stores, which scenarios and oracles use, take no time and meet no limit.
 */
public final class SimDynamoTable extends TestTable {
  private final SimEnvironment env;
  private final PartitionThroughput throughput;
  private final TableWriteObserver writes;
  private int pageRows = Integer.MAX_VALUE;
  private double rate = Double.MAX_VALUE;
  private double tokens;
  private long filledAt;
  private boolean rejectsRows;

  public SimDynamoTable(SimEnvironment env) {
    super(new TableItems(NAME, env.scheduler()::instant, ServiceBehavior.MAX_STALENESS));
    this.env = env;
    this.throughput = new PartitionThroughput(env.scheduler());
    this.writes = new TableWriteObserver(env);
    items().onChange(writes);
  }

  public PartitionThroughput throughput() {
    return throughput;
  }

  public TableWriteObserver writes() {
    return writes;
  }

  /** Limits the rows per page that a replica gets. */
  public void pageRows(int limit) {
    pageRows = limit;
  }

  /** Throttles row writes above this rate. */
  public void limitWriteRate(double rowsPerSecond) {
    rate = rowsPerSecond;
    tokens = 0;
    filledAt = env.scheduler().now();
  }

  /** Makes every row write fail permanently. */
  public void rejectRows() {
    rejectsRows = true;
  }

  public void acceptRows() {
    rejectsRows = false;
  }

  /** Answers a replica's request when it arrives. */
  DynamoDbResponse serve(TableCall call, DynamoDbRequest request, SimProcess caller) {
    if (call == TableCall.PUT_ROWS && rejectsRows) {
      throw TableErrors.invalid("rows are rejected");
    }
    if (request instanceof ExecuteStatementRequest && !env.behavior().allowsPartiQl()) {
      throw TableErrors.denied();
    }
    var behavior = new ReplicaBehavior(call, request instanceof BatchWriteItemRequest);
    return writes.during(call, caller, () -> execute(call, request, behavior));
  }

  private boolean tryAcquireWrite() {
    if (rate == Double.MAX_VALUE) {
      return true;
    }
    tokens = Math.min(rate, tokens + rate * (env.scheduler().now() - filledAt) / 1e9);
    filledAt = env.scheduler().now();
    boolean takes = tokens >= 1;
    tokens -= takes ? 1 : 0;
    return takes;
  }

  /** The rows ahead of their shard's cursor. */
  public List<ParkedStore.StoredItem> unpromoted() {
    Map<Integer, Cursor> cursors = checkpoints().cursors();
    List<ParkedStore.StoredItem> waiting = new ArrayList<>();
    for (RowPartitionKey key : contents().rowKeys()) {
      Cursor cursor = cursors.getOrDefault(key.shard(), Cursor.at(0));
      contents().rows(key).stream()
          .filter(stored -> new Cursor(key.second(), stored.sortKey()).compareTo(cursor) > 0)
          .forEach(waiting::add);
    }
    return waiting;
  }

  public int unpromotedRows() {
    return unpromoted().size();
  }

  /** The table's choices for one request of a replica. */
  private final class ReplicaBehavior implements TableBehavior {
    private final TableCall call;
    private final boolean isBatch;

    ReplicaBehavior(TableCall call, boolean isBatch) {
      this.call = call;
      this.isBatch = isBatch;
    }

    @Override
    public OptionalInt shortPage(int items) {
      return switch (call) {
        case READ_ROWS -> env.behavior().shortRowPage(items, pageRows);
        case READ_MARKERS, READ_LOG, READ_WINDOW -> env.behavior().shortMarkerPage(items);
        default -> env.behavior().shortPage(items);
      };
    }

    @Override
    public Duration staleness() {
      return env.behavior().staleness();
    }

    @Override
    public boolean admitsRead(String partitionKey) {
      return throughput.reads().admits(partitionKey);
    }

    @Override
    public boolean admitsWrite(String partitionKey) {
      boolean hasOutcome =
          isBatch
              || call == TableCall.PUT_CHUNK
              || call == TableCall.DELETE_CHUNK
              || call == TableCall.ROLL_BACK_ROW;
      return !(hasOutcome && env.faults().refusesEntry(RemoteOperation.of(call)))
          && (call != TableCall.PUT_ROWS || tryAcquireWrite())
          && throughput.writes().admits(partitionKey);
    }

    @Override
    public void chargeRead(String partitionKey, double units) {
      throughput.reads().consume(partitionKey, units);
    }

    @Override
    public void chargeWrite(String partitionKey, double units) {
      throughput.writes().consume(partitionKey, units);
    }
  }
}
