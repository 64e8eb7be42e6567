package io.delayline.sim.feature.requests;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.id.CancelCause;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdState;
import io.delayline.ops.fact.id.IdStateReader;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.order.RecordPosition;
import io.delayline.sim.harness.Scenario;
import io.delayline.sim.harness.ScenarioConfig;
import io.delayline.sim.harness.ScenarioRun;
import io.delayline.sim.harness.ScenarioTest;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger.TrackedRecord;
import io.delayline.sim.harness.workload.IdIndexWorkload;
import io.delayline.sim.harness.workload.IdIndexWorkload.Placement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Compares the state that the commands compute with the truth, after each step of random histories.
 * The truth is a model of the requests, which the deliveries confirm at the end.
 */
class IdStateSimulationTest {

  private static final int STEPS = 14;
  private static final int STEP_SECONDS = 30;
  private static final int RETRY_SECONDS = 3 * STEP_SECONDS - 5;

  /** Most of these ids look like one that the relay derives from another. */
  private static final List<String> IDS =
      List.of("a", "a#1", "a#1#1", "b", "b#4711", "b@1767225600000", "c", "@@d");

  /** A message, and what the requests have done to it. */
  private static final class Message {
    final String applicationId;
    final TrackedRecord record;
    boolean isCancelled;
    boolean hadRequestById;
    @Nullable Message replacement;

    Message(String applicationId, TrackedRecord record) {
      this.applicationId = applicationId;
      this.record = record;
    }

    MessageId id() {
      return new MessageId(record.id, record.due);
    }
  }

  private final List<Message> messages = new ArrayList<>();

  @ScenarioTest
  void agreesWithTheTruthForEveryFormOfAnId(ScenarioRun run) {
    Scenario s =
        run.scenario(
                ScenarioConfig.SCALED
                    .with("CANCEL", run.seed() % 2 == 0 ? "on" : "packed")
                    .with("ID_INDEX", "on")
                    .with("RETRY_SLOW", RETRY_SECONDS + "s; jitter=0%"))
            .withSteadyServices();
    var _ = s.env().cluster(); // It keeps the outputs from now on.
    var load = new IdIndexWorkload(s.env());
    for (int step = 1; step <= STEPS; step++) {
      for (String id : IDS) {
        // No two applications' messages share a second, and no request is near a due time.
        write(
            load,
            id,
            Placement.on(s.random().nextInt(4), step * STEP_SECONDS + IDS.indexOf(id)),
            s.random());
      }
      for (Message each : messages) {
        s.env().catalog().registerReplacement(each.record.id, each.record.due, each.record.number);
      }
      s.run(step * STEP_SECONDS + 20);
      compare(s.env());
    }
    run.assertNoViolations(s.run().safetyViolations());
    compare(s.env());
    for (Message message : messages) {
      assertThat(message.record.delivered())
          .as("%s is delivered", message.id())
          .isEqualTo(!message.isCancelled);
    }
  }

  private void write(IdIndexWorkload load, String id, Placement at, Random random) {
    Instant now = SimEnvironment.instant(at.created());
    List<Message> future =
        select(each -> each.applicationId.equals(id) && each.record.due.isAfter(now));
    List<Message> pending = future.stream().filter(each -> !each.isCancelled).toList();
    int delay = random.nextInt(1, 8) * STEP_SECONDS - 5;
    switch (random.nextInt(pending.isEmpty() ? 4 : 10)) {
      case 0 -> add(id, load.message(id, at, delay));
      case 1 -> add(id, load.retry(id, at, "slow", RETRY_SECONDS));
      case 2 -> cancelById(future, add(id, load.replace(id, at, delay)));
      case 3 -> {
        load.cancel(id, at);
        cancelById(future, null);
      }
      case 4 -> {
        Message target = pending.get(random.nextInt(pending.size()));
        load.cancelByDueTime(target.record.id, at, SimEnvironment.seconds(target.record.due));
        cancelByDueTime(target, null);
      }
      default -> move(load, pending.get(random.nextInt(pending.size())), at, at.created() + delay);
    }
  }

  private void move(IdIndexWorkload load, Message target, Placement at, double to) {
    String id = target.applicationId;
    Instant from = target.record.due;
    if (!from.equals(SimEnvironment.instant(to))) {
      TrackedRecord copy =
          target.record.id.equals(id)
              ? load.move(id, at, SimEnvironment.seconds(from), to)
              : load.moveRetry(id, at, "slow", from, to);
      cancelByDueTime(target, add(id, copy));
    }
  }

  private Message add(String id, TrackedRecord record) {
    messages.add(new Message(id, record));
    return messages.getLast();
  }

  /** Only the first request by id after a message applies to it. */
  private static void cancelById(List<Message> future, @Nullable Message replacement) {
    for (Message message : future) {
      if (!message.hadRequestById) {
        message.hadRequestById = true;
        cancel(message, replacement);
      }
    }
  }

  private void cancelByDueTime(Message target, @Nullable Message replacement) {
    select(each -> each.id().equals(target.id())).forEach(each -> cancel(each, replacement));
  }

  private static void cancel(Message message, @Nullable Message replacement) {
    message.isCancelled = true;
    if (message.replacement == null) {
      message.replacement = replacement;
    }
  }

  /** Returns the latest message first. */
  private List<Message> select(Predicate<Message> filter) {
    return messages.reversed().stream().filter(filter).toList();
  }

  private void compare(SimEnvironment env) {
    Instant now = env.scheduler().instant();
    InstallationPorts ports = env.cluster().ports();
    Withdrawals withdrawals = Withdrawals.forFew(ports.table(), ports.wall());
    var reader =
        FindWiring.ids(ports, ports.table(), ports.readSettings(), withdrawals, Deadline.UNLIMITED);
    for (String text : IDS.stream().flatMap(id -> Stream.of(id, id + "#1")).toList()) {
      List<Message> literal = select(each -> each.applicationId.equals(text));
      check(
          reader,
          text,
          null,
          literal.isEmpty() ? select(each -> each.record.id.equals(text)) : literal,
          now);
    }
    for (Message message : messages) {
      List<Message> copies = select(each -> each.id().equals(message.id()));
      check(reader, message.record.id, message.record.due, copies, now);
      check(reader, message.id().toString(), null, copies, now);
    }
  }

  private static void check(
      IdStateReader reader, String text, @Nullable Instant due, List<Message> truth, Instant now) {
    IdState state = reader.read(IdSelector.meaningsOf("t0", text, due));
    String question = "%s, due %s, at %s".formatted(text, due, now);
    assertThat(state.active())
        .as(question)
        .map(each -> each.position().origin())
        .isEqualTo(
            truth.stream()
                .filter(each -> !each.isCancelled)
                .map(each -> each.record.origin())
                .toList());
    assertThat(state.verdict(now)).as(question).isEqualTo(expected(truth, now));
  }

  private static IdVerdict expected(List<Message> truth, Instant now) {
    for (Message message : truth) {
      if (!message.isCancelled && !message.record.delivered() && message.record.due.isAfter(now)) {
        return new IdVerdict.Pending(message.id());
      }
    }
    if (truth.isEmpty()) {
      return new IdVerdict.Unknown();
    }
    Message latest = truth.getFirst();
    Message last = latest;
    while (last.replacement != null) {
      last = last.replacement;
    }
    if (last.isCancelled) {
      return new IdVerdict.Cancelled(last.id());
    }
    var position = new RecordPosition(last.record.created, last.record.origin());
    return latest.isCancelled
        ? new IdVerdict.Moved(
            latest.id(), new CancelCause.Replacement(last.id(), Optional.of(position)))
        : new IdVerdict.PastDue(latest.id());
  }
}
