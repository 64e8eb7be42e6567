package io.delayline.loadtest.compare;

import io.delayline.loadtest.compare.ComparedSystem.SystemName;
import io.delayline.loadtest.deployment.ImageJvmOptions;
import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.drill.ReleasedJar;
import io.delayline.loadtest.result.RunResult;
import io.delayline.local.process.RelayJar;
import io.delayline.local.process.RelayProcessBuilder;
import io.delayline.ops.base.terminal.CommandRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** {@code loadtest/compare}: alternates the compared systems and prints medians and ratios. */
@Command(
    name = "loadtest/compare",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Runs the same workload on one Delayline replica and on other systems in turn, and prints"
            + " each median with Delayline's ratio to it. Keep the machine otherwise idle.%n",
    footer = "%nExit codes: 0 measured; 1 a record was lost, early or altered; 2 invalid option.")
public final class CompareCommand implements Callable<Integer> {
  @Parameters(
      paramLabel = "SCENARIO",
      arity = "1..*",
      description =
          "first-burst, burst, local-burst, spread, trickle, large-burst, large-parked, million or"
              + " ten-million.")
  private List<ComparisonScenario> scenarios = new ArrayList<>();

  @Option(
      names = "--with",
      split = ",",
      paramLabel = "SYSTEM",
      description =
          "producer (a bare Kafka producer), "
              + ReleasedJar.VERSION
              + ", or artemis (build with -Partemis first).")
  private List<SystemName> others = new ArrayList<>();

  @Option(names = "--repeat", paramLabel = "N", description = "Runs per system. Default: 5.")
  private int repetitions = 5;

  @Option(
      names = "--warm-ups",
      paramLabel = "N",
      description =
          "Bursts per system before the runs that count. They are large if the scenario is."
              + " Default: 1.")
  private int warmUps = 1;

  @Option(
      names = "--aws-latency",
      paramLabel = "TIME",
      description = "Delays every AWS call, for example 20ms.")
  private Duration awsLatency = Duration.ZERO;

  @Option(
      names = "--optimizing-compiler",
      description =
          "Runs everything with the JVM's optimizing compiler, like the image and unlike the local"
              + " environment.")
  private boolean optimizingCompiler;

  @Option(
      names = "--task-memory",
      paramLabel = "MIB",
      description =
          "Runs the relays with the image's JVM options and the heap of a task with this memory,"
              + " for example 2048. Implies --optimizing-compiler. Default: as in the local"
              + " environment.")
  private int taskMemoryMib;

  private CompareCommand() {}

  public static void main(String[] arguments) {
    System.exit(
        CommandRunner.create(new CompareCommand())
            .registerConverter(ComparisonScenario.class, CompareCommand::scenario)
            .execute(arguments));
  }

  private static ComparisonScenario scenario(String name) {
    return ComparisonScenario.ALL.stream()
        .filter(scenario -> scenario.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new TypeConversionException("Unknown scenario '" + name + "'."));
  }

  @Override
  public Integer call() {
    long violations = 0;
    var bySettings =
        scenarios.stream()
            .collect(
                Collectors.groupingBy(
                    ComparisonScenario::settings, LinkedHashMap::new, Collectors.toList()));
    for (var group : bySettings.entrySet()) {
      try (LocalTestbed testbed = LocalTestbed.forLoadTests(awsLatency)) {
        violations += compare(testbed, group.getKey(), group.getValue());
      }
    }
    return violations == 0 ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private long compare(
      LocalTestbed testbed, Map<String, String> settings, List<ComparisonScenario> group) {
    Map<SystemName, ComparedSystem> systems = new EnumMap<>(SystemName.class);
    try {
      for (SystemName name : EnumSet.of(SystemName.DELAYLINE, others.toArray(SystemName[]::new))) {
        System.err.println("Starting " + name);
        systems.put(name, start(name, testbed, settings));
      }
      return group.stream().mapToLong(scenario -> measure(scenario, systems)).sum();
    } finally {
      systems.values().forEach(ComparedSystem::close);
    }
  }

  private long measure(ComparisonScenario scenario, Map<SystemName, ComparedSystem> systems) {
    for (int run = 1; run <= warmUps; run++) {
      systems.forEach((name, system) ->
          System.err.printf(
              "Warm-up of %s: %,.0f records per second%n",
              name, system.run(scenario.warmUp()).getFirst().outcome().drainPerSecond()));
    }
    var table = new ComparisonTable();
    for (int run = 1; run <= Math.max(1, repetitions); run++) {
      System.err.println(scenario.name() + " " + run);
      systems.forEach((name, system) -> measureOnce(scenario, name, system, table));
    }
    System.out.printf("%n%s: %s%n", scenario.name(), scenario.workload());
    table.lines().forEach(System.out::println);
    return table.violations();
  }

  private static void measureOnce(
      ComparisonScenario scenario, SystemName name, ComparedSystem system, ComparisonTable table) {
    boolean isFirstBurst = scenario.equals(ComparisonScenario.FIRST_BURST);
    if (isFirstBurst) {
      system.restart();
    }
    CpuSnapshot before = CpuSnapshot.take(system.process());
    List<RunResult> results = system.run(scenario);
    var cpu = CpuSnapshot.take(system.process()).since(before, scenario.workload().records());
    table.addRun(name, scenario.workload(), results, cpu);
    if (isFirstBurst) {
      table.addLaterBurst("second", name, system.run(scenario.warmUp()));
      table.addLaterBurst("third", name, system.run(scenario.warmUp()));
    }
    System.err.printf("  %s: %s%n", name, table.lastRates(name));
  }

  /**
   * This variable overrides the options on the command line of a local relay. Only this build may
   * have an AOT cache, so none is used.
   */
  private Map<String, String> relayJvmOptions() {
    boolean isTask = taskMemoryMib > 0;
    String heap =
        isTask
            ? ImageJvmOptions.ofThisBuild().forTask(taskMemoryMib)
            : RelayProcessBuilder.LARGE_HEAP;
    String compiler = isTask || optimizingCompiler ? " -XX:TieredStopAtLevel=4" : "";
    if (isTask) {
      compiler += " " + ImageJvmOptions.ofThisBuild().forCompilers();
    }
    return Map.of("_JAVA_OPTIONS", "-XX:AOTMode=off " + heap + compiler);
  }

  private ComparedSystem start(
      SystemName name, LocalTestbed testbed, Map<String, String> settings) {
    List<String> targets = List.of("target", "second");
    Map<String, String> withBurstQueue = new HashMap<>(settings); // as in the local environment
    withBurstQueue.put("DELAYLINE_BURST_QUEUE", "burst");
    withBurstQueue.computeIfPresent(
        "DELAYLINE_EVENTS_TOPIC",
        (_, suffix) -> {
          testbed.world().topics().create(List.of(name + "-" + suffix), 4, Map.of());
          return name + "-" + suffix;
        });
    Map<String, String> jvm = relayJvmOptions();
    BiFunction<String, Path, ComparedSystem> relay =
        (site, jar) ->
            new ComparedRelay(new TestDeployment(testbed, site, withBurstQueue, targets), jar, jvm);

    return switch (name) {
      case DELAYLINE -> relay.apply("current", RelayJar.find());
      case RELEASED -> relay.apply("released", ReleasedJar.find());
      case PRODUCER -> new KafkaProducerBaseline(testbed.world(), "bare");
      case ARTEMIS -> new ArtemisBroker(testbed.directory().resolve("artemis"));
    };
  }
}
