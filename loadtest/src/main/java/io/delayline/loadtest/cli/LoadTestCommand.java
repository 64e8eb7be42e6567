package io.delayline.loadtest.cli;

import io.delayline.loadtest.deployment.LocalTestbed;
import io.delayline.loadtest.deployment.SystemUnderTest;
import io.delayline.loadtest.deployment.TestDeployment;
import io.delayline.loadtest.result.ResultFormatter;
import io.delayline.loadtest.result.RunResult;
import io.delayline.loadtest.run.WorkloadRunner;
import io.delayline.loadtest.workload.Workload;
import io.delayline.ops.base.terminal.CommandRunner;
import io.delayline.runtime.AwsPrices;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code loadtest/run}: runs one workload. */
@Command(
    name = "loadtest/run",
    sortOptions = false,
    usageHelpAutoWidth = true,
    customSynopsis = {
      "loadtest/run --local [OPTION...]",
      "       loadtest/run --bootstrap HOST:PORT --target TOPIC [OPTION...]"
    },
    description =
        "Sends delayed records and verifies their delivery. Reports lost, early, altered and"
            + " duplicate records, lateness, throughput and cost. Also writes a result file for"
            + " loadtest/report.%n",
    footer = {
      "",
      "Examples:",
      "  loadtest/run --local",
      "      1,000 records through a local relay; needs no setup",
      "  loadtest/run --local --records 20000 --rate 0 --delay 10s --due-at-once",
      "      a burst: all at once, due in the same second",
      "  loadtest/run --bootstrap kafka:9092 --target load --delay 5s:50%%,30s:30%%,1h:20%%"
          + " --max-p99 2s",
      "      an existing deployment; exits with 1 if p99 lateness exceeds 2 s",
      "  loadtest/run --local @nightly.txt --rate 500",
      "      options from a file, where # starts a comment; later options override it",
      "",
      "Exit codes: 0 passed; 1 a record was lost, early or altered, a limit was exceeded, or the"
          + " run failed; 2 invalid option."
    })
public final class LoadTestCommand implements Callable<Integer> {
  private static final String LOCAL_SERVICES = "Kafka, ElasticMQ and dynalite on the same machine";

  @Spec private @Nullable CommandSpec spec;

  @Option(
      names = "--local",
      description = "Starts Kafka, SQS, DynamoDB and relays on this machine.")
  private boolean isLocal;

  @ArgGroup(validate = false, order = 1, heading = "%nExisting cluster:%n")
  private ClusterOptions cluster = new ClusterOptions();

  @ArgGroup(validate = false, order = 2, heading = "%nWorkload:%n")
  private WorkloadOptions workload = new WorkloadOptions();

  @ArgGroup(validate = false, order = 3, heading = "%nTopics and relays:%n")
  private RelayOptions relays = new RelayOptions();

  @ArgGroup(validate = false, order = 4, heading = "%nLimits (exit code 1 if exceeded):%n")
  private ThresholdOptions limits = new ThresholdOptions();

  @Option(
      names = "--aws-latency",
      paramLabel = "TIME",
      description =
          "With --local: adds this latency, such as 20ms, to every SQS and DynamoDB call"
              + " of the relays. Default: none.")
  private Duration awsLatency = Duration.ZERO;

  @Option(
      names = "--await-up-to",
      paramLabel = "TIME",
      description =
          "Parts of --delay that begin above this are sent, but the run waits only until the relays"
              + " have committed them. Default: every delivery is awaited.")
  private @Nullable Duration awaited;

  @Option(
      names = "--prices",
      paramLabel = "LIST",
      description =
          "USD per million SQS requests and DynamoDB write and read units, as in"
              + " DELAYLINE_PRICES. Default: ${DEFAULT-VALUE} (us-east-1).")
  private AwsPrices prices = AwsPrices.US_EAST_1;

  @Option(
      names = "--patience",
      paramLabel = "TIME",
      description =
          "How long to wait for missing records after the latest due time or delivery. Default:"
              + " 60s.")
  private Duration timeout = WorkloadRunner.DEFAULT_TIMEOUT;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The result file. Default: loadtest/target/run.json.")
  private Path out = ResultsWriter.defaultFile();

  private LoadTestCommand() {}

  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return WorkloadOptions.configure(CommandRunner.create(new LoadTestCommand()))
        .registerConverter(AwsPrices.class, LoadTestCommand::prices);
  }

  private static AwsPrices prices(String text) {
    return AwsPrices.parse(text)
        .orElseThrow(() ->
            new TypeConversionException(
                "'%s' is not a price list; write it like %s".formatted(text, AwsPrices.US_EAST_1)));
  }

  @Override
  public Integer call() {
    if (relays.usesS3() && !isLocal) {
      throw new IllegalArgumentException("--s3 applies only with --local");
    }
    boolean passed = runWorkload();
    System.out.println("Written to " + out);
    return passed ? CommandLine.ExitCode.OK : CommandLine.ExitCode.SOFTWARE;
  }

  private boolean runWorkload() {
    if (isLocal == cluster.isGiven()) {
      throw new IllegalArgumentException("Specify either --local or --bootstrap HOST:PORT");
    }
    if (!isLocal && !awsLatency.isZero()) {
      throw new IllegalArgumentException(
          "--aws-latency applies only to relays that this command starts; use --local");
    }
    ResultsWriter writer = measurementWriter(isLocal ? LOCAL_SERVICES : "a cluster that was there");
    Workload requested =
        awaited == null ? workload.workload() : workload.workload().awaiting(awaited);
    WorkloadRunner.WorkloadResult result =
        isLocal
            ? runLocally(requested)
            : run(relays.existingDeployment(cluster.cluster()), requested);
    System.out.print(ResultFormatter.run(result.run()));
    result.notes().forEach(System.out::println);
    writer.write(result.run(), out);
    RunResult run = result.run();
    List<String> violations = limits.violations(run.outcome(), run.tiers().getLast());
    violations.forEach(violation -> System.out.println("BROKEN: " + violation));
    return violations.isEmpty();
  }

  private WorkloadRunner.WorkloadResult runLocally(Workload requested) {
    int replicas = relays.replicas();
    try (LocalTestbed testbed = LocalTestbed.forLoadTests(awsLatency);
        TestDeployment deployment = relays.localDeployment(testbed)) {
      deployment.scaleUpTo(replicas);
      return run(deployment.systemUnderTest(), requested);
    }
  }

  private WorkloadRunner.WorkloadResult run(SystemUnderTest system, Workload requested) {
    return new WorkloadRunner(system, prices, timeout).run("run", requested);
  }

  private ResultsWriter measurementWriter(String services) {
    List<String> arguments =
        spec == null ? List.of() : spec.commandLine().getParseResult().originalArgs();
    return ResultsWriter.now(
        arguments,
        awsLatency.isZero()
            ? services
            : "%s, with %d ms added to every AWS call".formatted(services, awsLatency.toMillis()));
  }
}
