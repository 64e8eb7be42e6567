package io.delayline.relay.queue;

import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import io.delayline.relay.queue.FakeDelayQueue.CallFault;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Injects faults into the calls of a fake service and counts the calls. Not thread-safe.
 *
 * @param <C> the kinds of calls
 */
public final class FaultScript<C extends Enum<C>> {
  private final Map<C, Deque<CallFault>> faults = new HashMap<>();
  private final Map<C, Integer> calls = new HashMap<>();
  private final Map<C, Runnable> callHook = new HashMap<>();

  /** Queues faults for the next calls of this kind, one per call. */
  public void fail(C call, CallFault... next) {
    faults.computeIfAbsent(call, key -> new ArrayDeque<>()).addAll(List.of(next));
  }

  /** Runs an action, such as advancing the clock, during each later call of this kind. */
  public void during(C call, Runnable action) {
    callHook.put(call, action);
  }

  /** Clears the queued faults. */
  public void clearFaults() {
    faults.clear();
  }

  /** How many calls of this kind have been made, the failed ones included. */
  public int calls(C call) {
    return calls.getOrDefault(call, 0);
  }

  /** Runs a batch call and returns one outcome per entry. An empty batch makes no call. */
  public <T> List<SendOutcome> batch(C call, List<T> entries, Function<T, SendOutcome> effect) {
    if (entries.isEmpty()) {
      return List.of();
    }
    CallFault fault = begin(call);
    List<SendOutcome> outcomes = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      T entry = entries.get(i);
      outcomes.add(outcome(fault, i, () -> effect.apply(entry)));
    }
    return outcomes;
  }

  /** Runs a non-batch call. Any fault fails the whole call with an exception. */
  public <R> R call(C call, Supplier<R> effect) {
    CallFault fault = begin(call);
    if (fault == null) {
      return effect.get();
    }
    if (fault == CallFault.LOST_RESPONSE) {
      var _ = effect.get();
    }
    String description = "fault in the fake service: " + fault;
    throw fault == CallFault.THROTTLED
        ? new ThrottledException(description, new IllegalStateException())
        : new ServiceUnavailableException(description);
  }

  /** A permanent failure with the given AWS error code. */
  public static SendOutcome permanentFailure(String code) {
    return new SendOutcome.PermanentFailure(
        new Rejection(RejectReason.UNREADABLE, "The service refuses: " + code));
  }

  private static SendOutcome outcome(
      @Nullable CallFault fault, int index, Supplier<SendOutcome> effect) {
    return switch (fault) {
      case null -> effect.get();
      case THROTTLED -> SendOutcome.notApplied("throttled");
      case LOST_REQUEST -> SendOutcome.unknownOutcome("no response");
      case LOST_RESPONSE -> {
        var _ = effect.get();
        yield SendOutcome.unknownOutcome("no response");
      }
      case PARTLY_REFUSED ->
          index % 2 == 1 ? SendOutcome.notApplied("InternalError") : effect.get();
      case PARTLY_REJECTED -> index % 2 == 1 ? permanentFailure("SenderFault") : effect.get();
    };
  }

  /** Counts a call, runs its action, and returns its fault, if any. */
  public @Nullable CallFault begin(C call) {
    calls.merge(call, 1, Integer::sum);
    callHook.getOrDefault(call, () -> {}).run();
    Deque<CallFault> scripted = faults.get(call);
    return scripted == null ? null : scripted.poll();
  }
}
