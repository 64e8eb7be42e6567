package io.delayline.sim.relay;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.Fuzz;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.MalformedBundles;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.headers.MalformedRecords;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.promote.TickQueue.OutgoingTick;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.Seeds;
import io.delayline.sim.harness.engine.SimulationRunner;
import io.delayline.sim.harness.fault.TargetFaultSchedule;
import io.delayline.sim.harness.oracle.InvariantChecker;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Feeds replicas thousands of malformed records, SQS messages, rows and ticks. Each record must be
 * delivered unchanged, dead-lettered with a reason, or not yet due. No input may circulate forever
 * or kill a thread.
 */
class FuzzSimulationTest {
  private static final int RECORDS = 1_500;
  private static final int BODIES = 1_000;
  private static final int ROWS = 500;
  private static final int TICKS = 300;

  /** Covers a minute of writes, a minute of delay and the grace period for a missing target. */
  private static final double END = 300;

  /** A record that just became due may still wait for its target and for the next retry. */
  private static final Duration RETRY_ALLOWANCE = Duration.ofSeconds(100);

  @Test
  void deliversOrDeadLettersEveryMalformedInput() {
    long seed = Seeds.exploredOr(20_260_601);

    assertThat(SimulationRunner.withoutLogs(() -> run(seed))).isEmpty();
  }

  private List<String> run(long seed) {
    Random random = new Random(seed);
    Scenario s =
        new Scenario(seed, ScenarioConfig.SCALED.with("TARGETS_ALLOWED", "t*,refusing,nowhere"));
    SimEnvironment env = s.env();
    env.targetTopics().create("refusing", 3);
    env.targetFaults().add(0, 1e6, "refusing", TargetFaultSchedule.TargetFault.PERMANENT, 1);
    records(s, random);
    MalformedBundles bundles = new MalformedBundles(random);
    bodies(s, random, bundles);
    rows(s, random, bundles);
    ticks(s, random);
    Set<String> meters = new TreeSet<>();
    s.at(1, () -> meters.addAll(meters(env)));
    s.run(END);
    List<String> violations = new ArrayList<>(checkRemaining(env));
    violations.addAll(env.ledger().fuzzLedger().violations());
    if (!meters.equals(meters(env))) {
      violations.add("labels: " + meters + " became " + meters(env));
    }
    if (env.ledger().fuzzLedger().appendedCount() < RECORDS / 3
        || env.ledger().fuzzLedger().rejectedCount() < RECORDS / 3) {
      violations.add(
          "too few of one kind: %d delivered, %d rejected"
              .formatted(
                  env.ledger().fuzzLedger().appendedCount(),
                  env.ledger().fuzzLedger().rejectedCount()));
    }
    return violations.stream().limit(5).toList();
  }

  /** Names and labels of all meters of a replica. */
  private static Set<String> meters(SimEnvironment env) {
    return env.fleet().all().getFirst().registry().getMeters().stream()
        .map(meter -> meter.getId().getName() + meter.getId().getTags())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static void records(Scenario s, Random random) {
    SimEnvironment env = s.env();
    MalformedRecords records = new MalformedRecords(random);
    for (int i = 0; i < RECORDS; i++) {
      double at = s.between(2, 60);
      SourcePartition partition =
          new SourcePartition(SimEnvironment.DELAY_TOPIC, random.nextInt(4));
      SourceRecord any = records.next(new RecordOrigin("any", 0, i), SimEnvironment.instant(at));
      s.at(
          at,
          () -> {
            env.ledger()
                .fuzzLedger()
                .expect(
                    env.topics()
                        .add(partition, any.timestamp(), any.key(), any.value(), any.headers()));
            env.fleet().wakePoll(partition);
          });
    }
  }

  private static void bodies(Scenario s, Random random, MalformedBundles bundles) {
    SimEnvironment env = s.env();
    for (int i = 0; i < BODIES; i++) {
      double at = s.between(2, 60);
      double wakes = s.between(0, 30);
      byte[] content = bundles.next(SimEnvironment.instant(at + s.between(0, 60)));
      boolean text = random.nextInt(10) == 0 || content.length < 2;
      String body =
          text ? new String(content, UTF_8) + "\u00e9" : BundleBase64.of(new Bundle(content));
      expect(env, text ? body.getBytes(UTF_8) : content);
      s.at(
          at,
          () -> {
            env.queue().put(body, Duration.ofMillis(SimEnvironment.nanos(wakes) / 1_000_000));
            env.queuePolls().wakeAt(env.scheduler().now() + SimEnvironment.nanos(wakes) + 1);
          });
    }
  }

  private static void rows(Scenario s, Random random, MalformedBundles bundles) {
    SimEnvironment env = s.env();
    for (int i = 0; i < ROWS; i++) {
      Instant due = SimEnvironment.instant(50 + random.nextInt(40));
      RowPartitionKey key = new RowPartitionKey(due.getEpochSecond(), random.nextInt(4));
      byte[] content = bundles.next(due);
      String sortKey = "row " + i;
      // The dead letter of an item that is too short for a bundle has all its attributes.
      String item =
          "{\"bundle\":\"%s\",\"pk\":\"%s\",\"sk\":\"%s\"}"
              .formatted(Base64.getEncoder().encodeToString(content), key, sortKey);
      expect(env, content.length < 2 ? item.getBytes(UTF_8) : content);
      s.at(5, () -> env.table().editor().putRow(key, sortKey, content));
    }
  }

  private static void ticks(Scenario s, Random random) {
    for (int i = 0; i < TICKS; i++) {
      String number =
          Fuzz.pick(
              random,
              "x",
              "-1",
              "1e9",
              "9223372036854775807",
              "-9223372036854775808",
              "null",
              Long.toString(SimEnvironment.instant(random.nextInt(500)).toEpochMilli()));
      String shard = Fuzz.pick(random, "", ",\"shard\":0", ",\"shard\":99", ",\"shard\":-1");
      // An assignment in another message group would start a second promoter and legitimately
      // cause duplicates.
      String group =
          shard.endsWith("0") ? "shard-0" : Fuzz.pick(random, "tick", "shard-0", "shard-3", "any");
      OutgoingTick posting =
          new OutgoingTick(group, "strange-" + i, "{\"tick\":%s%s}".formatted(number, shard));
      s.at(s.between(2, 120), () -> s.injectTick(posting));
    }
  }

  /** Expects a bundle's messages, or its raw bytes if it cannot be decoded. */
  private static void expect(SimEnvironment env, byte[] content) {
    List<DelayedMessage> messages = messages(env, content);
    if (messages.isEmpty()) {
      env.ledger().fuzzLedger().expect(content);
    }
    messages.forEach(message -> env.ledger().fuzzLedger().expect(message.source()));
  }

  private static List<DelayedMessage> messages(SimEnvironment env, byte[] content) {
    return content.length < 2 ? List.of() : env.catalog().messages(new Bundle(content));
  }

  /** Only records that are not yet due and bundles of a newer version may remain. */
  private static List<String> checkRemaining(SimEnvironment env) {
    List<String> violations = new ArrayList<>();
    Instant now = env.scheduler().instant();
    for (String body : env.queue().bodies()) {
      try {
        Bundle bundle = BundleBase64.parse(body);
        boolean newer = bundle.isNewer();
        if (newer) {
          env.ledger().fuzzLedger().found(bundle.bytes());
        }
        checkNotOverdue(env, newer ? List.of() : messages(env, bundle.bytes()), now, violations);
      } catch (UnreadableBundleException e) {
        violations.add("left in the queue: " + body);
      }
    }
    for (RowPartitionKey key : env.table().contents().rowKeys()) {
      boolean later = key.start().isAfter(now);
      for (ParkedStore.StoredItem stored : env.table().contents().rows(key)) {
        if (later && stored instanceof ParkedStore.StoredRow row) {
          checkNotOverdue(env, messages(env, row.bundle().bytes()), now, violations);
        } else if (later) {
          violations.add("malformed row that is not due: " + key);
        }
      }
    }
    violations.addAll(new InvariantChecker(env).uncommittedOffsets());
    return violations;
  }

  private static void checkNotOverdue(
      SimEnvironment env, List<DelayedMessage> messages, Instant now, List<String> violations) {
    for (DelayedMessage message : messages) {
      env.ledger().fuzzLedger().found(message);
      if (message.due().plus(RETRY_ALLOWANCE).isBefore(now)) {
        violations.add("left, though due: " + message.id());
      }
    }
  }
}
