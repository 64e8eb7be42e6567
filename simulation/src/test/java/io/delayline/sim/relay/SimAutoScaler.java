package io.delayline.sim.relay;

import io.delayline.config.Config;
import io.delayline.runtime.MeterNames;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.SimReplica;
import io.micrometer.core.instrument.Counter;
import java.util.ArrayList;
import java.util.List;

/**
 * Scales the fleet as CloudWatch, ECS and the policies in terraform/scaling.tf would. The policy
 * for consumer lag is omitted, because no scenario comes near its threshold. Times are in minutes.
 */
final class SimAutoScaler {
  /** From a replica's sample until an alarm evaluates it. */
  private static final int METRIC_DELAY = 2;

  /** From a higher desired count until the task runs: placement, image pull and JVM start. */
  private static final int START_TIME = 2;

  private static final int QUIET_MINUTES = 15;
  private static final double BUSY_CPU = 0.6;
  private static final double IDLE_CPU = 0.25;
  private static final double NEVER = 1e6;

  /**
   * The metrics of one minute.
   *
   * @param needed the Maximum of the gauge
   * @param running its SampleCount
   * @param cpu the share of the fleet's delivery rate that was used
   * @param problem whether a replica reports that the maximum is too low
   */
  record MetricSample(int needed, int running, double cpu, boolean problem) {}

  /** During its cooldown, a step policy adds only what exceeds the tasks that it has added. */
  private final class ScaleOutPolicy {
    private final int cooldown;
    private int cooldownEnd;
    private int added;

    ScaleOutPolicy(int cooldown) {
      this.cooldown = cooldown;
    }

    void add(int tasks) {
      int counted = minute() < cooldownEnd ? added : 0;
      int target = Math.min(max, running().size() + tasks - counted);
      if (target > desired) {
        added = tasks;
        cooldownEnd = minute() + cooldown;
        scaleInCooldownEnd = 0;
        while (desired < target) {
          String name = name(desired++);
          env.fleet().add(name, config, 0);
          env.at(env.now() + 60 * START_TIME, () -> env.fleet().start(name));
        }
      }
    }
  }

  private final SimEnvironment env;
  private final Config config;
  private final int min;
  private final int max;
  private final List<MetricSample> samples = new ArrayList<>();
  private final ScaleOutPolicy burstPolicy = new ScaleOutPolicy(5);
  private final ScaleOutPolicy cpuPolicy = new ScaleOutPolicy(2);
  private int desired;
  private int scaleInCooldownEnd;
  private double lastDelivered;

  /** The scenario's replicas are the minimum. */
  SimAutoScaler(SimEnvironment env, Config config) {
    this.env = env;
    this.config = config;
    min = env.fleet().names().size();
    max = config.scaling().maxReplicas().orElseThrow();
    desired = min;
    env.at(0.5, this::evaluate);
  }

  /** One sample for each minute since the start. */
  List<MetricSample> samples() {
    return samples;
  }

  private void evaluate() {
    samples.add(sample());
    List<MetricSample> visible = samples.subList(0, Math.max(0, samples.size() - METRIC_DELAY));
    if (visible.size() >= 2) {
      int missing =
          last(visible, 2).stream().mapToInt(it -> it.needed() - it.running()).min().orElseThrow();
      if (missing >= 1) {
        burstPolicy.add(missing);
      }
      if (visible.getLast().cpu() >= BUSY_CPU) {
        cpuPolicy.add(4);
      }
    }
    if (desired > min && minute() >= scaleInCooldownEnd && isIdle(visible)) {
      env.fleet().stop(name(--desired), NEVER);
      scaleInCooldownEnd = minute() + 5;
    }
    env.at(env.now() + 60, this::evaluate);
  }

  private boolean isIdle(List<MetricSample> visible) {
    return visible.size() >= QUIET_MINUTES
        && last(visible, QUIET_MINUTES).stream()
            .allMatch(it -> it.cpu() <= IDLE_CPU && it.needed() <= min);
  }

  private MetricSample sample() {
    List<SimReplica> running = running();
    double needed =
        running.stream()
            .mapToDouble(it -> it.registry().get(MeterNames.REPLICAS_NEEDED).gauge().value())
            .max()
            .orElse(0);
    double delivered =
        env.fleet().all().stream()
            .flatMap(it -> it.registry().find(MeterNames.DELIVERED).counters().stream())
            .mapToDouble(Counter::count)
            .sum();
    double capacity = 60.0 * config.scaling().replicaRate() * running.size();
    double cpu = (delivered - lastDelivered) / capacity;
    lastDelivered = delivered;
    boolean problem =
        running.stream()
            .flatMap(it -> it.replica().problems().stream())
            .anyMatch(text -> text.startsWith("DELAYLINE_MAX_REPLICAS"));
    return new MetricSample((int) needed, running.size(), cpu, problem);
  }

  private List<SimReplica> running() {
    return env.fleet().all().stream().filter(it -> !it.process().stopping()).toList();
  }

  private int minute() {
    return samples.size();
  }

  private static List<MetricSample> last(List<MetricSample> all, int count) {
    return all.subList(all.size() - count, all.size());
  }

  private static String name(int index) {
    return String.valueOf((char) ('a' + index));
  }
}
