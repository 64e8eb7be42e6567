package io.delayline.loadtest.sizing;

import io.delayline.loadtest.deployment.ImageJvmOptions;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.drill.ReleasedJar;
import io.delayline.local.image.AotCacheTrainer;
import io.delayline.local.process.RelayJar;
import io.delayline.ops.base.terminal.CommandRunner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code loadtest/new-replica}: repeats a {@link NewReplicaRun}, and prints the medians. */
@Command(
    name = "loadtest/new-replica",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Gives a new replica a steady load from its first second, on one CPU, with the image's JVM"
            + " options and AOT cache, and 20 ms per AWS call. Needs Linux, two idle CPUs, and up"
            + " to three minutes for each run.%n",
    footer = {
      "",
      "Example: loadtest/new-replica ids --with " + ReleasedJar.VERSION,
      "Exit codes: 0 measured, 1 with this build, a message was missing, early or delivered"
          + " although cancelled, or a cancel failed, 2 invalid usage."
    })
public final class NewReplicaCommand implements Callable<Integer> {
  private static final int TASK_MEMORY_MIB = 2_048;

  @Parameters(
      paramLabel = "LOAD",
      description =
          "ids: parked messages, 90 %% of them cancelled by id. replacement: the same, and another"
              + " replica takes over after 45 s. bundles: one record in each SQS message."
              + " burst: messages that are all due at once, 90 s after the start.")
  private NewReplicaRun.Load load = NewReplicaRun.Load.IDS;

  @Option(
      names = "--rate",
      paramLabel = "N",
      description =
          "Messages per second, not counting cancels. Default: 800 for ids, 80,000 for burst,"
              + " otherwise 400.")
  private @Nullable Integer rate;

  @Option(names = "--repeat", paramLabel = "N", description = "Runs per version. Default: 3.")
  private int repetitions = 3;

  @Option(
      names = "--with",
      paramLabel = "RELEASE",
      description = "Alternates this build with the release " + ReleasedJar.VERSION + ".")
  private @Nullable String release;

  @Option(
      names = "--with-jar",
      paramLabel = "FILE",
      description = "Alternates this build with another checkout's service/target/delayline.jar.")
  private List<Path> variants = new ArrayList<>();

  @Option(
      names = "--jvm",
      paramLabel = "OPTIONS",
      description = "Further JVM options of the replicas, such as a flight recording.")
  private String moreOptions = "";

  public static void main(String[] arguments) {
    CommandRunner.runAndExit(new NewReplicaCommand(), arguments);
  }

  @Override
  public Integer call() {
    int perSecond = rate == null ? load.defaultRate() : rate;
    if (perSecond < 1 || repetitions < 1) {
      throw new IllegalArgumentException("--rate and --repeat must be positive.");
    }
    if (release != null && !release.equals(ReleasedJar.VERSION)) {
      throw new IllegalArgumentException("--with accepts only " + ReleasedJar.VERSION + ".");
    }
    for (Path jar : variants) {
      if (!Files.isRegularFile(jar)) {
        throw new IllegalArgumentException(
            "--with-jar: " + jar + " is not a file. Name a delayline.jar.");
      }
    }
    SequencedMap<String, NewReplicaRun.Build> builds = new LinkedHashMap<>();
    builds.put("this build", prepare(RelayJar.find(), ImageJvmOptions.ofThisBuild(), false));
    if (release != null) {
      builds.put(
          release,
          prepare(ReleasedJar.find(), new ImageJvmOptions(ReleasedJar.imageFiles()), true));
    }
    for (Path jar : variants) {
      builds.put(jar.toString(), prepare(jar.toAbsolutePath(), ImageJvmOptions.of(jar), false));
    }
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(Duration.ZERO)) {
      System.out.printf("%,d messages a second. Logs: %s%n", perSecond, testbed.directory());
      if (load == NewReplicaRun.Load.BURST) {
        try (var run = new FirstBurstRun(testbed, perSecond)) {
          run.warmUpServices();
          return alternate(builds, run::measure);
        }
      }
      var run = new NewReplicaRun(testbed, load, perSecond);
      run.warmUpServices();
      return alternate(builds, run::measure);
    }
  }

  /** Measures the builds in turn, prints their medians, and returns the exit code. */
  private int alternate(
      SequencedMap<String, NewReplicaRun.Build> builds,
      Function<NewReplicaRun.Build, NewReplicaRun.Result> measure) {
    SequencedMap<String, List<NewReplicaRun.Result>> results = new LinkedHashMap<>();
    for (int i = 0; i < repetitions; i++) {
      builds.forEach((name, build) -> {
        System.out.println("A run of " + name);
        // A full collection stops the broker and the emulators for seconds. Left to itself, it can
        // fall into every run of the same build.
        System.gc();
        results.computeIfAbsent(name, _ -> new ArrayList<>()).add(measure.apply(build));
      });
    }
    results.forEach(NewReplicaCommand::printMedians);
    return results.firstEntry().getValue().stream().allMatch(NewReplicaRun.Result::isCorrect)
        ? 0
        : 1;
  }

  /**
   * Trains a cache as the build of its image does, unless the jar has a current one. The release's
   * image is trained without the compilers' options and without the rounds of timeouts.
   */
  private NewReplicaRun.Build prepare(Path jar, ImageJvmOptions image, boolean isRelease) {
    String options = "-XX:TieredStopAtLevel=4 " + image.forTask(TASK_MEMORY_MIB);
    Path cache = jar.resolveSibling("image.aot").toAbsolutePath();
    long inputsChanged = Math.max(jar.toFile().lastModified(), image.lastModified());
    if (cache.toFile().lastModified() <= inputsChanged) {
      System.out.println("Training an AOT cache for " + jar);
      List<String> command = new ArrayList<>(List.of(options.split(" ", -1)));
      command.addFirst(Path.of(System.getProperty("java.home"), "bin", "java").toString());
      command.addAll(isRelease ? List.of() : image.compilerOptions());
      command.addAll(List.of("-XX:AOTCacheOutput=" + cache, "-jar", jar.toString()));
      AotCacheTrainer.train(command, isRelease ? 0 : AotCacheTrainer.ROUNDS);
    }
    return new NewReplicaRun.Build(
        jar,
        "%s -XX:ActiveProcessorCount=1 -XX:AOTMode=on '-XX:AOTCache=%s' %s %s"
            .formatted(options, cache, image.forCompilers(), moreOptions));
  }

  private static void printMedians(String build, List<NewReplicaRun.Result> runs) {
    System.out.printf("%nMedians of %s%n", build);
    for (String figure : runs.getFirst().figures().keySet()) {
      List<Long> values =
          runs.stream()
              .map(run -> Objects.requireNonNull(run.figures().get(figure)))
              .sorted()
              .toList();
      System.out.printf("  %-58s %,7d  %s%n", figure, values.get(values.size() / 2), values);
    }
  }
}
