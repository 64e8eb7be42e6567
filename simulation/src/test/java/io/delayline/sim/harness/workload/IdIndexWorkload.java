package io.delayline.sim.harness.workload;

import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.SourcePartition;
import io.delayline.order.RecordPosition;
import io.delayline.order.UpToParameter;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Plans messages, cancels and replacements that share ids. All times are in seconds. */
public final class IdIndexWorkload {
  /**
   * A record with an id.
   *
   * @param isRequest whether it cancels or replaces by id
   */
  public record IdRecord(String id, boolean isRequest, TrackedRecord tracked) {
    public String origin() {
      return tracked.origin().toString();
    }
  }

  /**
   * Where and when a record is written.
   *
   * @param lag how long after its timestamp the record can be read
   */
  public record Placement(int partition, double created, double lag) {
    public static Placement on(int partition, double created) {
      return new Placement(partition, created, 0);
    }
  }

  private final SimEnvironment env;
  private final String delayTopic;
  private final String target;
  private final List<IdRecord> records = new ArrayList<>();

  public IdIndexWorkload(SimEnvironment env) {
    this(env, SimEnvironment.DELAY_TOPIC);
  }

  public IdIndexWorkload(SimEnvironment env, String delayTopic) {
    this(env, delayTopic, "t0");
  }

  public IdIndexWorkload(SimEnvironment env, String delayTopic, String target) {
    this.env = env;
    this.delayTopic = delayTopic;
    this.target = target;
  }

  public List<IdRecord> records() {
    return records;
  }

  public TrackedRecord messageWithoutId(Placement at, double delay) {
    return plan(at, delay, List.of(delayFor(delay)));
  }

  public TrackedRecord message(String id, Placement at, double delay) {
    return plan(id, false, at, delay, delayFor(delay));
  }

  /** The first retry of a policy whose first step is {@code delay}. */
  public TrackedRecord retry(String id, Placement at, String policy, double delay) {
    TrackedRecord retry = plan(id, false, at, delay, Header.of(HeaderNames.RETRY, policy));
    retry.id = id + "#1";
    return retry;
  }

  /** Like {@link #retry}, as a replacement by id. */
  public TrackedRecord replaceWithRetry(String id, Placement at, String policy, double delay) {
    TrackedRecord retry =
        plan(
            id,
            true,
            at,
            delay,
            Header.of(HeaderNames.RETRY, policy),
            Header.of(HeaderNames.REPLACES, "any"));
    retry.id = id + "#1";
    return retry;
  }

  public TrackedRecord replace(String id, Placement at, double delay) {
    return plan(id, true, at, delay, delayFor(delay), Header.of(HeaderNames.REPLACES, "any"));
  }

  /** Replaces the message or occurrence that is due at {@code from}. */
  public TrackedRecord move(String id, Placement at, double from, double to) {
    Instant original = SimEnvironment.instant(from);
    Header replaces = Header.of(HeaderNames.REPLACES, Long.toString(original.toEpochMilli()));
    double delay = to - at.created();
    TrackedRecord moved = plan(id, false, at, delay, delayFor(delay), replaces);
    env.catalog().registerReplacement(id, original, moved.number);
    return moved;
  }

  /** Moves a first retry by its due time, as {@code delayline reschedule} does. */
  public TrackedRecord moveRetry(String id, Placement at, String policy, Instant from, double to) {
    TrackedRecord moved =
        plan(
            id,
            false,
            at,
            to - at.created(),
            until(to),
            Header.of(HeaderNames.RETRY, policy),
            Header.of(HeaderNames.REPLACES, Long.toString(from.toEpochMilli())));
    moved.id = id + "#1";
    env.catalog().registerReplacement(moved.id, from, moved.number);
    return moved;
  }

  public TrackedRecord cancel(String id, Placement at) {
    TrackedRecord cancel = plan(id, true, at, 0, Header.of(HeaderNames.CANCEL, "true"));
    cancel.cancelsById = true;
    return cancel;
  }

  public TrackedRecord messageUntil(String id, Placement at, double due) {
    TrackedRecord message = plan(id, false, at, due - at.created(), until(due));
    env.catalog().registerReplacement(id, SimEnvironment.instant(due), message.number);
    return message;
  }

  /** Like {@link #messageUntil}, as a replacement by id. */
  public TrackedRecord replaceUntil(String id, Placement at, double due) {
    return plan(
        id, true, at, due - at.created(), until(due), Header.of(HeaderNames.REPLACES, "any"));
  }

  public void cancelByDueTime(String id, Placement at, double due) {
    plan(id, false, at, 0, until(due), Header.of(HeaderNames.CANCEL, "true")).cancelsById = true;
  }

  private static Header until(double due) {
    return Header.of(HeaderNames.UNTIL, Long.toString(SimEnvironment.instant(due).toEpochMilli()));
  }

  /** A resent replacement. {@code IdIndexOracle} does not know its limit. */
  public TrackedRecord replaceCopy(String id, Placement at, double delay, RecordPosition upTo) {
    Header replaces = Header.of(HeaderNames.REPLACES, UpToParameter.limit("any", upTo));
    return plan(id, true, at, delay, delayFor(delay), replaces);
  }

  /** A resent cancel. {@code IdIndexOracle} does not know its limit. */
  public void cancelCopy(String id, Placement at, RecordPosition upTo) {
    Header cancel = Header.of(HeaderNames.CANCEL, UpToParameter.limit("true", upTo));
    plan(id, true, at, 0, cancel).cancelsById = true;
  }

  private static Header delayFor(double delay) {
    return Header.of(HeaderNames.FOR, Math.round(delay * 1000) + "ms");
  }

  private TrackedRecord plan(
      String id, boolean isRequest, Placement at, double delay, Header... more) {
    List<Header> headers = new ArrayList<>(List.of(more));
    headers.add(Header.of(HeaderNames.ID, id));
    TrackedRecord record = plan(at, delay, headers);
    record.id = id;
    records.add(new IdRecord(id, isRequest, record));
    return record;
  }

  private TrackedRecord plan(Placement at, double delay, List<Header> more) {
    var partition = new SourcePartition(delayTopic, at.partition());
    Instant created = SimEnvironment.instant(at.created());
    TrackedRecord record =
        env.ledger()
            .register(partition, created, created.plusMillis(Math.round(delay * 1000)), target);
    List<Header> headers = new ArrayList<>(more);
    headers.add(Header.of(HeaderNames.TOPIC, record.target));
    env.at(
        at.created() + at.lag(),
        () -> env.catalog().registerOrigin(env.write(record, headers).origin(), record.number));
    return record;
  }
}
