package io.delayline.sim.harness.fault;

import io.delayline.adapter.aws.dynamodb.TableCall;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;

/** The remote calls that can fail, each with its timeout in seconds. */
public enum RemoteOperation {
  SEND(RemoteService.QUEUE, 8),
  RECEIVE(RemoteService.QUEUE, 3),
  DELETE(RemoteService.QUEUE, 3),
  CHANGE_VISIBILITY(RemoteService.QUEUE, 3),
  PROBE_QUEUE(RemoteService.QUEUE, 3),
  PUT_ROWS(RemoteService.TABLE, 3),
  DELETE_ROWS(RemoteService.TABLE, 3),
  ROLL_BACK_ROW(RemoteService.TABLE, 3),
  READ_ROWS(RemoteService.TABLE, 3),
  PUT_CHUNK(RemoteService.TABLE, 3),
  READ_CHUNK(RemoteService.TABLE, 3),
  DELETE_CHUNK(RemoteService.TABLE, 3),
  READ_FRONTIER(RemoteService.TABLE, 3),
  CREATE_FRONTIER(RemoteService.TABLE, 3),
  RAISE_FRONTIER(RemoteService.TABLE, 3),
  READ_CURSOR(RemoteService.TABLE, 3),
  CREATE_CURSOR(RemoteService.TABLE, 3),
  MOVE_CURSOR(RemoteService.TABLE, 3),
  PUT_MARKER(RemoteService.TABLE, 3),
  PUT_TOPIC_LOG(RemoteService.TABLE, 3),
  DECIDE_MARKER(RemoteService.TABLE, 3),
  READ_MARKERS(RemoteService.TABLE, 3),
  READ_WATERMARK(RemoteService.TABLE, 3),
  RAISE_WATERMARK(RemoteService.TABLE, 3),
  PUT_INDEX_ENTRY(RemoteService.TABLE, 3),
  READ_INDEX(RemoteService.TABLE, 3),
  ADD_BACKLOG(RemoteService.TABLE, 3),
  READ_BACKLOG(RemoteService.TABLE, 3),
  READ_PURGES(RemoteService.TABLE, 3),
  USE_JOURNAL(RemoteService.TABLE, 3),
  PUT_OBJECT(RemoteService.BUCKET, 3),
  READ_OBJECT(RemoteService.BUCKET, 3),
  POST_TICK(RemoteService.TICKS, 3),
  RECEIVE_TICK(RemoteService.TICKS, 3),
  DELETE_TICK(RemoteService.TICKS, 3),
  CHANGE_TICK_VISIBILITY(RemoteService.TICKS, 3),
  POLL(RemoteService.KAFKA, 3),
  COMMIT(RemoteService.KAFKA, 3),
  REREAD_RECORD(RemoteService.KAFKA, 5),
  DESCRIBE_TOPIC(RemoteService.KAFKA, 3),
  READ_GROUP_PROGRESS(RemoteService.KAFKA, 3),
  PROBE_CLUSTER(RemoteService.KAFKA, 3);

  /** A remote service and its usual latency in milliseconds. */
  public enum RemoteService {
    QUEUE(15),
    TABLE(8),
    TICKS(15),
    KAFKA(6),
    BUCKET(40);

    private final int millis;

    RemoteService(int millis) {
      this.millis = millis;
    }

    int millis() {
      return millis;
    }

    public Set<RemoteOperation> operations() {
      Set<RemoteOperation> all = EnumSet.noneOf(RemoteOperation.class);
      Arrays.stream(RemoteOperation.values())
          .filter(each -> each.service == this)
          .forEach(all::add);
      return all;
    }
  }

  private final RemoteService service;
  private final Duration timeout;

  RemoteOperation(RemoteService service, int timeoutSeconds) {
    this.service = service;
    this.timeout = Duration.ofSeconds(timeoutSeconds);
  }

  /** Returns the operation by which scenarios fail a request of a replica to the table. */
  public static RemoteOperation of(TableCall call) {
    return switch (call) {
      case READ_CURSORS -> READ_CURSOR;
      case PUT_PACKS, DELETE_PACKS -> PUT_MARKER;
      case DECIDE_PACK -> DECIDE_MARKER;
      case READ_DECISION, READ_LOG, READ_WINDOW, READ_TOPIC_LOGS -> READ_MARKERS;
      case READ_SERIES -> READ_INDEX;
      case READ_JOURNAL, WRITE_JOURNAL -> USE_JOURNAL;
      case DELETE_CHECKPOINT, WRITE_PURGES, READ_TABLE ->
          throw new AssertionError("only an operator makes the call " + call);
      default -> valueOf(call.name());
    };
  }

  public RemoteService service() {
    return service;
  }

  public Duration timeout() {
    return timeout;
  }
}
