package io.delayline.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Tracks the state of the process, its readiness checks and stop requests. Thread-safe. */
public final class ReplicaLifecycle {
  private static final Logger log = LoggerFactory.getLogger(ReplicaLifecycle.class);

  /** States are entered in this order only. */
  public enum LifecycleState {
    STARTING,
    RUNNING,
    STOPPING,
    STOPPED
  }

  private final List<Supplier<Optional<String>>> readinessChecks = new CopyOnWriteArrayList<>();
  private final List<Supplier<Optional<String>>> startChecks = new CopyOnWriteArrayList<>();
  private final List<Supplier<List<String>>> problemSources = new CopyOnWriteArrayList<>();
  private final CountDownLatch stopRequested = new CountDownLatch(1);
  private volatile LifecycleState state = LifecycleState.STARTING;
  private volatile boolean failed;
  private volatile Supplier<List<String>> notices = List::of;
  private volatile Supplier<List<String>> waitingTargets = List::of;

  /** Adds a check for a problem that needs an operator but does not affect readiness. */
  public void addProblemCheck(Supplier<Optional<String>> problem) {
    addProblemSource(() -> problem.get().stream().toList());
  }

  public void addProblemSource(Supplier<List<String>> problems) {
    problemSources.add(problems);
  }

  /** Sets the source of the conditions that the status lists, although they need no operator. */
  public void setNotices(Supplier<List<String>> source) {
    notices = source;
  }

  public List<String> notices() {
    return notices.get();
  }

  /** Sets the source of the globs of the targets whose messages wait for unread cancels. */
  public void setWaitingTargets(Supplier<List<String>> source) {
    waitingTargets = source;
  }

  public List<String> waitingTargets() {
    return waitingTargets.get();
  }

  /** Adds a check that returns a reason while the replica is unready. */
  public void addReadinessCheck(Supplier<Optional<String>> check) {
    readinessChecks.add(check);
  }

  /** Adds a check for a step of the start that a running loop takes. */
  public void addStartCheck(Supplier<Optional<String>> check) {
    startChecks.add(check);
  }

  /** The steps of the start that the loops have not finished. */
  public List<String> unfinishedStart() {
    return startChecks.stream().map(Supplier::get).flatMap(Optional::stream).toList();
  }

  public LifecycleState state() {
    return state;
  }

  /** Advances to a later state; ignores earlier ones. */
  public synchronized void enter(LifecycleState next) {
    if (next.compareTo(state) > 0) {
      state = next;
      log.info("The replica is {}", next.name().toLowerCase(Locale.ROOT));
    }
  }

  public void requestStop() {
    stopRequested.countDown();
  }

  /** Requests a stop with exit code 2 after an unrecoverable failure. */
  public void fail(String reason) {
    log.error("Stopping after an unrecoverable failure: {}. Restart the replica.", reason);
    failed = true;
    requestStop();
  }

  public boolean stopRequested() {
    return stopRequested.getCount() == 0;
  }

  /** Waits for a stop request; returns false on timeout. */
  public boolean awaitStop(Duration timeout) throws InterruptedException {
    return stopRequested.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  public boolean failed() {
    return failed;
  }

  /** Why the process is not ready; empty when it is. */
  public List<String> unreadyReasons() {
    Stream<String> notRunning =
        state == LifecycleState.RUNNING
            ? Stream.empty()
            : Stream.of("the process is " + state.name().toLowerCase(Locale.ROOT));
    Stream<String> unmet = readinessChecks.stream().map(Supplier::get).flatMap(Optional::stream);
    return Stream.concat(notRunning, unmet).toList();
  }

  /** The problems that need an operator, regardless of readiness. */
  public List<String> problems() {
    return problemSources.stream().map(Supplier::get).flatMap(List::stream).toList();
  }
}
