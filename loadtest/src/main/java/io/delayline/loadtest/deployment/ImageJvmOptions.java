package io.delayline.loadtest.deployment;

import io.delayline.local.process.RelayJar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The JVM options of the container image, for a relay outside a container.
 *
 * @param directory a build's {@code service/image}
 */
public record ImageJvmOptions(Path directory) {
  /**
   * Gives a local relay the optimizing compiler, which the image has. The local AOT cache must be
   * off for that: it is trained with the quick compiler, and its profiles keep the hottest methods
   * on that compiler for good.
   */
  public static final String OPTIMIZING_COMPILER = "-XX:TieredStopAtLevel=4 -XX:AOTMode=off";

  private static final String HEAP_PERCENTAGE = "-XX:MaxRAMPercentage=";

  /** Returns the options of the checkout in which this {@code delayline.jar} was built. */
  public static ImageJvmOptions of(Path jar) {
    return new ImageJvmOptions(jar.resolveSibling("../image").toAbsolutePath().normalize());
  }

  public static ImageJvmOptions ofThisBuild() {
    return of(RelayJar.find());
  }

  /** Returns the options, separated by spaces, for a task with this much memory. */
  public String forTask(int memoryMib) {
    List<String> options =
        read(directory.resolve("java.options"))
            .map(option -> withHeapSize(option, memoryMib))
            .toList();
    // The image's entry point makes this choice.
    String initialHeap =
        memoryMib >= 1_024 ? "-XX:InitialRAMPercentage=100" + hugePages() : "-XX:NewSize=48m";
    return "-XX:MaxRAM=" + memoryMib + "m " + initialHeap + " " + String.join(" ", options);
  }

  /** Returns the options of the JIT compilers for {@code _JAVA_OPTIONS}. */
  public String forCompilers() {
    return compilerOptions().stream().collect(Collectors.joining("' '", "'", "'"));
  }

  public List<String> compilerOptions() {
    return read(directory.resolve("compiler.options"))
        .map(option -> option.replace("/opt/delayline", directory.toString()))
        .toList();
  }

  /** Returns when an option last changed, in epoch milliseconds. */
  public long lastModified() {
    return Stream.of("java.options", "compiler.options", "compiler.json")
        .map(name -> directory.resolve(name).toFile().lastModified())
        .reduce(0L, Math::max);
  }

  private static String hugePages() {
    try {
      String bytes =
          Files.readString(Path.of("/sys/kernel/mm/transparent_hugepage/hpage_pmd_size"));
      return bytes.strip().equals("2097152") ? " -XX:+UseTransparentHugePages" : "";
    } catch (IOException _) {
      return ""; // The kernel has no huge pages.
    }
  }

  private static Stream<String> read(Path file) {
    try {
      return Files.readAllLines(file).stream().filter(line -> line.startsWith("-XX:"));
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
