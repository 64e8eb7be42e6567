package io.delayline.sim.harness.fault;

import io.delayline.runtime.Tuning;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.Guarantees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Notes a disruption when healthy services answer several consecutive calls of one replica slowly.
 * Together with its ordinary calls, a record that needs them all can be late. Simulated work takes
 * no time, so a call that waited for another one starts as soon as that one ends. All times are in
 * seconds.
 */
public final class SlowCallChains {
  private static final double ORDINARY_CALLS = 0.25;

  /** Allows for a few ordinary calls and the linger of a send between two slow calls. */
  private static final double MAX_GAP =
      ORDINARY_CALLS + SimEnvironment.seconds(Tuning.SHORT_LINGER);

  /** The time for passing a response from thread to thread. */
  private static final double DISPATCH = 0.002;

  /** Calls that waited for each other, of which the first is slow. */
  public record Chain(double from, double lastSlowEnd, double end) {}

  private final Consumer<Disruption> disruptions;
  private final List<Chain> chains = new ArrayList<>();

  public SlowCallChains(Consumer<Disruption> disruptions) {
    this.disruptions = disruptions;
  }

  public void onCall(RemoteOperation operation, double start, double end) {
    Chain before = leadingTo(operation, start).orElse(null);
    if (end - start > Guarantees.SLOW_CALL) {
      double from = before == null ? start : before.from();
      chains.add(new Chain(from, end, end));
      if (before != null) {
        disruptions.accept(new Disruption(Disruption.Cause.SLOW_CALLS, from, end));
      }
    } else if (before != null) {
      chains.add(new Chain(before.from(), before.lastSlowEnd(), end));
    }
  }

  /** Returns the chain for which a call that starts at this time has waited. */
  public Optional<Chain> leadingTo(RemoteOperation operation, double start) {
    chains.removeIf(chain -> chain.lastSlowEnd() < start - MAX_GAP);
    return chains.stream()
        .filter(chain -> chain.end() <= start + 1e-6)
        .filter(chain -> start - chain.end() <= linger(operation) + DISPATCH)
        .min(Comparator.comparingDouble(Chain::from));
  }

  /** Continues the chain of a record's sender, because this replica has received the record. */
  public void resume(Chain chain, double receivedAt) {
    chains.add(new Chain(chain.from(), chain.lastSlowEnd(), receivedAt));
  }

  /** How long a record that is about to be due waits for others to share the call. */
  private static double linger(RemoteOperation operation) {
    return switch (operation) {
      case SEND -> SimEnvironment.seconds(Tuning.SHORT_LINGER);
      case PUT_INDEX_ENTRY -> SimEnvironment.seconds(Tuning.INDEX_LINGER);
      case PUT_MARKER -> SimEnvironment.seconds(Tuning.MARKER_LINGER);
      default -> 0;
    };
  }
}
