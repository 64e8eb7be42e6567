package io.delayline.sim.harness.fault;

import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.engine.EventScheduler;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the index lookups of one target slow. They occupy the calls that all targets share, so a
 * few thousand records keep a replica as busy as a real bulk does. All times are in seconds.
 */
public final class BacklogSchedule {

  /** The time in which a target's bulk can keep intake behind. */
  public record TargetBacklog(String target, double from, double to) {}

  private static final double FASTEST_LOOKUP = 0.5;

  /** A slower call halves the number of concurrent calls, as for a table that is failing. */
  private static final double SLOWEST_LOOKUP = 0.9;

  private final EventScheduler scheduler;
  private final List<TargetBacklog> backlogs = new ArrayList<>();

  public BacklogSchedule(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /**
   * A replica then indexes at most 180 of the target's records a second, unless they share reads.
   */
  public void add(String target, double from, double to) {
    backlogs.add(new TargetBacklog(target, from, to));
  }

  /** Returns the nanoseconds by which a read of these index keys is slower now. */
  public long lookupDelay(String keys) {
    double now = scheduler.now() / 1e9;
    for (TargetBacklog backlog : backlogs) {
      if (backlog.from() <= now && now < backlog.to() && keys.contains(backlog.target())) {
        return SimEnvironment.nanos(scheduler.random().nextDouble(FASTEST_LOOKUP, SLOWEST_LOOKUP));
      }
    }
    return 0;
  }

  public List<TargetBacklog> all() {
    return backlogs;
  }
}
