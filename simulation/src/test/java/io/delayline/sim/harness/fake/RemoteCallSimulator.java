package io.delayline.sim.harness.fake;

import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import io.delayline.sim.harness.engine.SimProcess;
import io.delayline.sim.harness.engine.SimThread;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallFault;
import io.delayline.sim.harness.fault.CallFaultSchedule.CallPlan;
import io.delayline.sim.harness.fault.CallPhase;
import io.delayline.sim.harness.fault.RemoteOperation;
import io.delayline.sim.harness.fault.ServiceBehavior.PollResponse;
import io.delayline.sim.harness.fault.SlowCallChains;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Simulates the remote calls of one replica process. A call's effect is a separate event, which
 * happens even if the caller has died or timed out. Each response reports the server's time, in
 * whole seconds, to the clock skew monitor.
 */
public final class RemoteCallSimulator {
  /** Exactly one of: a response, throttled, or an unknown outcome. */
  public record SimCallResult<T>(@Nullable T response, boolean throttled, boolean outcomeUnknown) {}

  private static final class PendingResponse<T> {
    @Nullable T response;
    Instant date = Instant.EPOCH;
  }

  /** The calls that move records to their next owner. */
  private static final Set<RemoteOperation> WRITES =
      EnumSet.of(
          RemoteOperation.SEND,
          RemoteOperation.DELETE,
          RemoteOperation.PUT_ROWS,
          RemoteOperation.READ_FRONTIER,
          RemoteOperation.ROLL_BACK_ROW,
          RemoteOperation.MOVE_CURSOR);

  private final SimEnvironment env;
  private final SimProcess process;
  private final ClockSkewMonitor monitor;

  private final Map<RemoteOperation.RemoteService, Long> failedAt =
      new EnumMap<>(RemoteOperation.RemoteService.class);

  private final SlowCallChains slowCalls;
  private long slowWritesUntil = -1;

  public RemoteCallSimulator(SimEnvironment env, SimProcess process, ClockSkewMonitor monitor) {
    this.env = env;
    this.slowCalls = new SlowCallChains(env.disruptions()::add);
    this.process = process;
    this.monitor = monitor;
  }

  SimEnvironment env() {
    return env;
  }

  SlowCallChains slowCalls() {
    return slowCalls;
  }

  SimProcess process() {
    return process;
  }

  void failed(RemoteOperation operation) {
    failedAt.put(operation.service(), env.scheduler().now());
  }

  /** Whether a call of this replica to the service failed within this time. */
  boolean failedWithin(Duration time, RemoteOperation.RemoteService service) {
    Long at = failedAt.get(service);
    return at != null && env.scheduler().now() - at <= time.toNanos();
  }

  /** Whether an injected fault holds up a call that moves records to their next owner. */
  public boolean hasUnfinishedWrites() {
    return env.scheduler().now() <= slowWritesUntil;
  }

  /** Makes a call and returns a failure as a value. */
  public <T> SimCallResult<T> tryCall(RemoteOperation operation, Supplier<T> effect) {
    EventScheduler scheduler = env.scheduler();
    beforeRequest(operation);
    CallPlan plan = env.faults().draw(operation, process.name());
    PendingResponse<T> call = new PendingResponse<>();
    long begun = monitor.begin();
    long sent = scheduler.now();
    call.date = scheduler.instant();
    if (plan.takesEffect()) {
      long arrives = sent + (long) (plan.nanos() * scheduler.random().nextDouble());
      scheduler.at(arrives, () -> applyEffect(operation, call, effect));
    }
    if (plan.mode() == CallFault.NONE) {
      slowCalls.onCall(operation, sent / 1e9, (sent + plan.nanos()) / 1e9);
    }
    long deadline = sent + operation.timeout().toNanos();
    if (plan.mode() != CallFault.NONE && WRITES.contains(operation)) {
      slowWritesUntil = Math.max(slowWritesUntil, plan.responds() ? sent + plan.nanos() : deadline);
    }
    if (!plan.responds() || sent + plan.nanos() > deadline) {
      waitUntil(deadline, () -> {});
      failed(operation);
      return new SimCallResult<>(null, false, true);
    }
    waitUntil(
        sent + plan.nanos(), () -> env.hooks().fire(operation, CallPhase.ON_RESPONSE, process));
    if (plan.failsFast()) {
      failed(operation);
      return new SimCallResult<>(null, false, true);
    }
    monitor.observe(call.date.truncatedTo(ChronoUnit.SECONDS), begun);
    boolean refused = plan.mode() == CallFault.THROTTLE;
    if (refused) {
      failed(operation);
    }
    return new SimCallResult<>(call.response, refused, false);
  }

  void pause(long nanos) {
    if (nanos > 0) {
      waitUntil(env.scheduler().now() + nanos, () -> {});
    }
  }

  void awaitTimeout(RemoteOperation operation) {
    waitUntil(env.scheduler().now() + operation.timeout().toNanos(), () -> {});
    failed(operation);
  }

  private void beforeRequest(RemoteOperation operation) {
    env.hooks().fire(operation, CallPhase.BEFORE_REQUEST, process);
    if (process.pausedUntil() > env.scheduler().now()) {
      waitUntil(process.pausedUntil(), () -> {});
    }
  }

  private <T> void applyEffect(
      RemoteOperation operation, PendingResponse<T> call, Supplier<T> effect) {
    call.response = effect.get();
    call.date = env.scheduler().instant();
    env.hooks().fire(operation, CallPhase.AFTER_EFFECT, process);
  }

  private void waitUntil(long when, Runnable before) {
    SimThread thread = env.scheduler().running();
    long wait = thread.nextWait();
    env.scheduler()
        .at(
            when,
            () -> {
              before.run();
              thread.wake(wait);
            });
    thread.await(false);
  }

  /** Makes a call and throws if it fails. */
  public <T> T call(RemoteOperation operation, Supplier<T> effect) {
    SimCallResult<T> reply = tryCall(operation, effect);
    T response = reply.response();
    if (response == null) {
      throw new ServiceUnavailableException(
          operation + (reply.throttled() ? ": throttled" : ": timed out"));
    }
    return response;
  }

  /** Makes a batch call whose entries can fail individually. */
  <T> List<SendOutcome> batch(
      RemoteOperation operation, List<T> entries, Function<List<T>, List<SendOutcome>> effect) {
    if (entries.isEmpty()) {
      return List.of();
    }
    SimCallResult<List<SendOutcome>> reply =
        tryCall(operation, () -> applyWithPartialFailures(operation, entries, effect));
    List<SendOutcome> outcomes = reply.response();
    if (outcomes != null) {
      return outcomes;
    }
    return Collections.nCopies(
        entries.size(),
        reply.throttled()
            ? SendOutcome.notApplied("throttled")
            : SendOutcome.unknownOutcome("timed out"));
  }

  private <T> List<SendOutcome> applyWithPartialFailures(
      RemoteOperation operation, List<T> entries, Function<List<T>, List<SendOutcome>> effect) {
    List<T> taken = new ArrayList<>();
    List<Boolean> refused = new ArrayList<>();
    for (T entry : entries) {
      boolean rejected = env.faults().refusesEntry(operation);
      refused.add(rejected);
      if (!rejected) {
        taken.add(entry);
      }
    }
    List<SendOutcome> responses = new ArrayList<>(effect.apply(taken));
    List<SendOutcome> outcomes = new ArrayList<>();
    if (refused.contains(true)) {
      failed(operation);
    }
    refused.forEach(rejected ->
        outcomes.add(rejected ? SendOutcome.notApplied("InternalError") : responses.removeFirst()));
    return outcomes;
  }

  /** Makes a call that returns when a message is available, or after {@code wait}. */
  <T> T longPoll(
      RemoteOperation operation,
      LongPollWaiters queuePolls,
      Duration wait,
      Supplier<T> take,
      T empty) {
    EventScheduler scheduler = env.scheduler();
    CallPlan plan = env.faults().draw(operation, process.name());
    PendingResponse<T> call = new PendingResponse<>();
    long begun = monitor.begin();
    long sent = scheduler.now();
    SimThread thread = scheduler.running();
    long number = thread.nextWait();
    PollResponse kind =
        plan.mode() == CallFault.NONE ? env.behavior().pollResponse() : PollResponse.MESSAGES;
    if (kind != PollResponse.MESSAGES) {
      long ends = sent + plan.nanos() + (kind == PollResponse.EMPTY_AT_ONCE ? 0 : wait.toNanos());
      scheduler.at(
          ends,
          () -> {
            call.response = empty;
            call.date = scheduler.instant();
            thread.wake(number);
          });
    } else if (plan.takesEffect()) {
      queuePolls.poll(
          sent + plan.nanos() / 2,
          wait,
          last -> tryReceive(operation, call, take, empty, last),
          () -> scheduleResponse(operation, plan, () -> thread.wake(number)));
    } else if (plan.responds()) {
      call.date = scheduler.instant();
      scheduler.at(sent + plan.nanos(), () -> thread.wake(number));
    }
    long deadline = sent + wait.plus(operation.timeout()).toNanos();
    scheduler.at(deadline, () -> thread.wake(number));
    thread.await(false);
    T response = call.response;
    if (scheduler.now() < deadline && plan.responds() && !plan.failsFast()) {
      monitor.observe(call.date.truncatedTo(ChronoUnit.SECONDS), begun);
      if (response != null) {
        return response;
      }
    }
    throw new ServiceUnavailableException(operation + ": " + plan.mode());
  }

  /** Schedules the response, unless it is lost. */
  private void scheduleResponse(RemoteOperation operation, CallPlan plan, Runnable wake) {
    if (plan.responds()) {
      env.scheduler()
          .at(
              env.scheduler().now() + plan.nanos() / 2,
              () -> {
                env.hooks().fire(operation, CallPhase.ON_RESPONSE, process);
                wake.run();
              });
    }
  }

  /** Returns whether the poll is complete: it received a message or will not try again. */
  private <T> boolean tryReceive(
      RemoteOperation operation, PendingResponse<T> call, Supplier<T> take, T empty, boolean last) {
    if (!process.alive() && env.scheduler().random().nextBoolean()) {
      return true; // the service noticed the closed connection
    }
    T found = take.get();
    call.response = found;
    call.date = env.scheduler().instant();
    boolean received = !found.equals(empty);
    if (received) {
      env.hooks().fire(operation, CallPhase.AFTER_EFFECT, process);
    }
    return received || last;
  }
}
