package io.delayline.local.process;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.regex.Pattern;

/** Passes the build's {@code jvm.memory} options on to the JVMs that a test starts. */
public final class InheritedJvmOptions {
  private static final Pattern MEMORY =
      Pattern.compile("-XX:MetaspaceSize=|-XX:.UseTransparentHugePages|-Xlog:pagesize=");

  private InheritedJvmOptions() {}

  /** Returns those that this JVM has, which is none outside the build. */
  public static List<String> forMemory() {
    return ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(option -> MEMORY.matcher(option).lookingAt())
        .toList();
  }
}
