package io.delayline.local;

import org.junit.platform.engine.ConfigurationParameters;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfiguration;
import org.junit.platform.engine.support.hierarchical.ParallelExecutionConfigurationStrategy;

/**
 * Runs test classes concurrently, since they mostly wait, but only as many as the cores can serve.
 * The operating system shares the cores among all runnable threads, so each further class slows
 * down the start of a JVM, which takes seconds of CPU time on one thread and has a timeout.
 *
 * <p>The build configures the number of classes for each core, and their maximum. LocalStack gets
 * half that maximum, because one container serves all of them.
 */
public final class TestParallelismStrategy implements ParallelExecutionConfigurationStrategy {
  private static final String MAX_CLASSES = "fixed.parallelism";
  private static final String CLASSES_PER_CORE = "dynamic.factor";
  private static final int KEEP_ALIVE_SECONDS = 30;

  private record FixedParallelism(int count) implements ParallelExecutionConfiguration {
    @Override
    public int getParallelism() {
      return count;
    }

    @Override
    public int getMinimumRunnable() {
      return count;
    }

    @Override
    public int getMaxPoolSize() {
      return count;
    }

    @Override
    public int getCorePoolSize() {
      return count;
    }

    @Override
    public int getKeepAliveSeconds() {
      return KEEP_ALIVE_SECONDS;
    }
  }

  @Override
  public ParallelExecutionConfiguration createConfiguration(ConfigurationParameters parameters) {
    int max = parameters.get(MAX_CLASSES, Integer::valueOf).orElseThrow();
    int perCore = parameters.get(CLASSES_PER_CORE, Integer::valueOf).orElseThrow();
    int cores = Runtime.getRuntime().availableProcessors();
    return new FixedParallelism(
        Math.clamp(Emulators.isLocalStack() ? max / 2 : max, 1, perCore * cores));
  }
}
