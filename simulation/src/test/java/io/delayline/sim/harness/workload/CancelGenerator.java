package io.delayline.sim.harness.workload;

import static io.delayline.sim.harness.SimEnvironment.seconds;

import io.delayline.model.SourcePartition;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.DoubleSupplier;

/** Generates cancellations and replacements, many of them close to the cancel deadline. */
public final class CancelGenerator {
  /** The default cancel window, in seconds. */
  public static final double WINDOW = 10;

  private final SimEnvironment env;
  private final Random random;
  private final double end;

  /**
   * @param end the latest due time of a replacement, in seconds
   */
  public CancelGenerator(SimEnvironment env, Random random, double end) {
    this.env = env;
    this.random = random;
    this.end = end;
  }

  /** If enabled, cancels or replaces about a third of the records planned so far. */
  public void generate(boolean enabled) {
    for (SimLedger.TrackedRecord entry : List.copyOf(env.ledger().entries())) {
      if (enabled && !entry.target.isEmpty() && random.nextInt(3) == 0) {
        cancelAtAnyTime(entry);
      }
    }
  }

  public void cancelAtAnyTime(SimLedger.TrackedRecord entry) {
    double at = Math.max(0, cancelTime(entry));
    boolean replaces = random.nextInt(3) == 0;
    cancel(entry, at, replaces);
    if (random.nextInt(8) == 0) {
      cancel(entry, at + between(0, 12), false); // the sender repeats the cancel
    }
  }

  private double cancelTime(SimLedger.TrackedRecord entry) {
    double created = seconds(entry.created);
    double due = seconds(entry.due);
    return switch (random.nextInt(4)) {
      case 0, 1 -> due - WINDOW + between(-3, 7);
      case 2 -> created + between(-0.01, 0.05);
      default -> between(created, Math.max(created, due) + 3);
    };
  }

  private double between(double from, double to) {
    return from + random.nextDouble() * (to - from);
  }

  private void cancel(SimLedger.TrackedRecord entry, double at, boolean replaces) {
    Instant due = replaces ? SimEnvironment.instant(Math.max(at + 2, between(at, end))) : entry.due;
    boolean itself = replaces && due.equals(entry.due);
    int partitions = env.partitionsPerTopic();
    SourcePartition partition =
        new SourcePartition(entry.partition.topic(), random.nextInt(partitions));
    write(env, partition, at, itself ? due.plusMillis(1) : due, new CancelIntent(entry, replaces));
  }

  /** Schedules a record that cancels or replaces another. */
  public static SimLedger.TrackedRecord write(
      SimEnvironment env,
      SourcePartition partition,
      double at,
      Instant due,
      CancelIntent cancelIntent) {
    String target = cancelIntent.replaces() ? cancelIntent.original().target : "";
    SimLedger.TrackedRecord record =
        env.ledger().register(partition, SimEnvironment.instant(at), due, target);
    record.cancelIntent = cancelIntent;
    if (cancelIntent.replaces()) {
      record.id = cancelIntent.original().id;
      env.catalog().registerReplacement(record.id, due, record.number);
    }
    env.at(at, () -> env.write(record, CancelIntent.headers(record)));
    return record;
  }

  /**
   * Schedules messages, and enough cancels and replacements at one time and on one partition to
   * fill a pack.
   *
   * @param timeLeft draws the seconds from a request to the due time of its message
   * @return each message with its request
   */
  public static Map<SimLedger.TrackedRecord, SimLedger.TrackedRecord> writeGroup(
      SimEnvironment env, Random random, double at, DoubleSupplier timeLeft) {
    int partitions = env.partitionsPerTopic();
    var partition = new SourcePartition(SimEnvironment.DELAY_TOPIC, random.nextInt(partitions));
    Map<SimLedger.TrackedRecord, SimLedger.TrackedRecord> requests = new LinkedHashMap<>();
    for (int i = random.nextInt(5, 10); i > 0; i--) {
      var message = env.produce(at - 2.5, 2.5 + timeLeft.getAsDouble(), "t" + random.nextInt(3));
      boolean replaces = random.nextInt(4) == 0;
      Instant due = replaces ? message.due.plusSeconds(3) : message.due;
      requests.put(message, write(env, partition, at, due, new CancelIntent(message, replaces)));
    }
    return requests;
  }
}
