package io.delayline.feature.warmup;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.delayline.runtime.ReplicaLifecycle;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Lets the warm-up run only while the whole process stays within a share of a CPU. Real work and
 * the compiler count towards that share, so the warm-up yields to them, and does not trigger
 * scaling on CPU.
 */
public final class WarmUpPacer {
  /** For a replica of one vCPU or more. Terraform adds tasks at 60 %. */
  private static final double MAX_CPU_SHARE = 0.5;

  /**
   * The JVM does not see every CPU quota. A {@code DELAYLINE_REPLICA_RATE} below this value means
   * that the task has less than one vCPU.
   */
  private static final double RATE_OF_ONE_VCPU = 10_000;

  /** Real work delays the warm-up by at most this time after it has ended. */
  private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

  private static final Duration INTERVAL = Duration.ofMillis(200);

  private final double share;
  private final LongSupplier cpuNanos;
  private final LongSupplier nanos;
  private final StopSignal stop;
  private long cpuBefore;
  private long resumeAt;

  interface StopSignal {
    /** Returns whether a stop was requested within the timeout. */
    boolean await(Duration timeout) throws InterruptedException;
  }

  WarmUpPacer(int replicaRate, LongSupplier cpuNanos, LongSupplier nanos, StopSignal stop) {
    this.share = MAX_CPU_SHARE * Math.min(1, replicaRate / RATE_OF_ONE_VCPU);
    this.cpuNanos = cpuNanos;
    this.nanos = nanos;
    this.stop = stop;
    this.resumeAt = nanos.getAsLong();
  }

  public static WarmUpPacer of(int replicaRate, ReplicaLifecycle lifecycle) {
    var system =
        ManagementFactory.getPlatformMXBean(com.sun.management.OperatingSystemMXBean.class);
    return new WarmUpPacer(
        replicaRate, system::getProcessCpuTime, System::nanoTime, lifecycle::awaitStop);
  }

  /** Without it, code is compiled within its first milliseconds, and a warm-up gains nothing. */
  public static boolean hasOptimizingCompiler() {
    var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
    return jvm != null && jvm.getVMOption("TieredStopAtLevel").getValue().equals("4");
  }

  /** Blocks until the warm-up may go on, and returns false if a stop was requested. */
  public boolean awaitTurn() throws InterruptedException {
    while (!stop.await(INTERVAL)) {
      long cpu = cpuNanos.getAsLong();
      long now = nanos.getAsLong();
      long pause = resumeAt - now + (long) ((cpu - cpuBefore) / share);
      cpuBefore = cpu;
      resumeAt = now + Math.clamp(pause, 0, MAX_PAUSE.toNanos());
      if (pause <= 0) {
        return true;
      }
    }
    return false;
  }
}
