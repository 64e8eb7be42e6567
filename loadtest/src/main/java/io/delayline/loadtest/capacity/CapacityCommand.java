package io.delayline.loadtest.capacity;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.runtime.Tuning;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code loadtest/capacity}: estimates the resources and cost of a load. */
@Command(
    name = "loadtest/capacity",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description =
        "Estimates the replicas, shards and table throughput that a load needs, its AWS cost, and"
            + " the lateness of a burst due in one second. Recommends the cheapest configuration."
            + " Runs offline.%n")
public final class CapacityCommand implements Callable<Integer> {
  /** Fargate charges 20 % less for ARM64. */
  private static final double X86_PRICE_RATIO = 1.25;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private LoadOptions load = new LoadOptions();
  @Mixin private BurstOptions burst = new BurstOptions();
  @Mixin private AwsBillingOptions setup = new AwsBillingOptions();
  @Mixin private LimitOptions limits = new LimitOptions();

  @Option(
      names = "--tfvars",
      paramLabel = "FILE",
      description =
          "Takes the tasks, features, endpoints and monitoring from a file such as"
              + " terraform/env/prod.tfvars. Other options take precedence.")
  private @Nullable Path tfvars;

  @Option(
      names = "--min-tasks",
      paramLabel = "N",
      description = "The fewest tasks that run (${DEFAULT-VALUE}).")
  private int minTasks = CapacityPlan.MIN_REPLICAS;

  @Option(names = "--x86", description = "Prices the tasks for X86_64 instead of ARM64.")
  private boolean x86;

  @Option(
      names = "--burst-queue",
      description = "Adds the burst queue: its idle polls, and the prefetching of a burst.")
  private boolean burstQueue;

  @Option(names = "--vcpu", paramLabel = "N", description = "vCPUs per task (${DEFAULT-VALUE}).")
  private double vcpu = 1;

  @Option(
      names = "--gb",
      paramLabel = "N",
      description = "GB of memory per task (${DEFAULT-VALUE}).")
  private double gb = 2;

  @Option(
      names = "--metrics",
      paramLabel = "N",
      description = "Number of CloudWatch metrics (${DEFAULT-VALUE}).")
  private int metrics = 100;

  @Option(
      names = "--alarms",
      paramLabel = "N",
      description = "Number of metrics in CloudWatch alarms (${DEFAULT-VALUE}).")
  private int alarms = 20;

  @Option(
      names = "--dashboards",
      paramLabel = "N",
      description = "Number of CloudWatch dashboards (${DEFAULT-VALUE}).")
  private int dashboards;

  @Option(
      names = "--prices",
      split = ",",
      paramLabel = "NAME=USD",
      description = "Overrides the prices below. Accepts the value of DELAYLINE_PRICES.")
  private Map<UnitPrice, Double> prices = new EnumMap<>(UnitPrice.class);

  @Option(names = "--json", description = "Prints the estimate as JSON.")
  private boolean json;

  private CapacityCommand() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  /** The command line, whose help names all prices. */
  static CommandLine commandLine() {
    var command = new CapacityCommand();
    CommandLine line = CommandRunner.create(command).setDefaultValueProvider(command::fromTfvars);
    List<String> footer =
        new ArrayList<>(
            List.of(
                "",
                "Prices in USD for us-east-1, with source and date. Only those from",
                "aws.amazon.com are official; verify the others before you rely on them."));
    for (UnitPrice price : UnitPrice.values()) {
      footer.add("  %-9s %-8s (%s)".formatted(price.key(), price.usd(), price.unit()));
      footer.add("            " + price.source());
    }
    line.getCommandSpec().usageMessage().footer(footer.toArray(String[]::new));
    return line;
  }

  static CapacityEstimate estimate(String... options) {
    CommandLine line = commandLine();
    line.parseArgs(options);
    return line.<CapacityCommand>getCommand().capacity();
  }

  /** Picocli asks for the defaults after it has read the arguments. */
  private @Nullable String fromTfvars(ArgSpec argument) {
    try {
      return tfvars != null && argument instanceof OptionSpec option
          ? TerraformVariables.optionsOf(tfvars).get(option.longestName())
          : null;
    } catch (IllegalArgumentException e) {
      throw new CommandLine.ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  @Override
  public Integer call() throws JsonProcessingException {
    CapacityEstimate capacity = capacity();
    spec.commandLine().getOut().println(json ? json(capacity) : new CapacityReport(capacity));
    return CommandLine.ExitCode.OK;
  }

  private CapacityEstimate capacity() {
    var taskSize = new FleetSize(minTasks, 1, vcpu, gb, metrics, alarms, dashboards, burstQueue);
    SteadyLoad workload = load.workload();
    return CapacityEstimate.of(
        workload,
        load.peak(),
        new BurstModel(
            burst.burst(),
            workload.size(),
            limits.limits(vcpu, prefetchBytes()),
            setup.setup(),
            priceList()),
        taskSize);
  }

  /** The image's heap is 60 % of the task's memory, and the drain may use a fifth of it. */
  private double prefetchBytes() {
    return burstQueue ? Tuning.prefetchBytes((long) (gb * (1 << 30) * 0.6 / 5)) : 0;
  }

  private PriceList priceList() {
    Map<UnitPrice, Double> all = new HashMap<>(prices);
    if (x86) {
      all.putIfAbsent(UnitPrice.VCPU, UnitPrice.VCPU.usd() * X86_PRICE_RATIO);
      all.putIfAbsent(UnitPrice.MEMORY, UnitPrice.MEMORY.usd() * X86_PRICE_RATIO);
    }
    return new PriceList(all);
  }

  private static String json(CapacityEstimate capacity) throws JsonProcessingException {
    return JsonMapper.builder()
        .enable(SerializationFeature.INDENT_OUTPUT)
        .build()
        .writeValueAsString(capacity);
  }
}
