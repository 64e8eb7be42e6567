package io.delayline.loadtest.deployment;

import io.delayline.local.process.RelayJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The memory and collector options of the container image, for a relay outside a container. */
public final class ImageJvmOptions {
  private static final String HEAP_PERCENTAGE = "-XX:MaxRAMPercentage=";

  private ImageJvmOptions() {}

  /** Returns the options, separated by spaces, for a task with this much memory. */
  public static String forTask(int memoryMib) {
    Path file = RelayJar.find().resolveSibling("../image/java.options").normalize();
    try {
      List<String> options =
          Files.readAllLines(file).stream()
              .filter(line -> line.startsWith("-XX:"))
              .map(option -> withHeapSize(option, memoryMib))
              .toList();
      // The image's entry point makes this choice.
      String initialHeap = memoryMib >= 1_024 ? "-XX:InitialRAMPercentage=100" : "-XX:NewSize=48m";
      return "-XX:MaxRAM=" + memoryMib + "m " + initialHeap + " " + String.join(" ", options);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the image's JVM options from " + file, e);
    }
  }

  /** A percentage would not override the {@code -Xmx} of a local relay. */
  private static String withHeapSize(String option, int memoryMib) {
    if (!option.startsWith(HEAP_PERCENTAGE)) {
      return option;
    }
    int percent = Integer.parseInt(option.substring(HEAP_PERCENTAGE.length()));
    return "-Xmx" + memoryMib * percent / 100 + "m";
  }
}
