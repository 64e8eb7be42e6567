package io.delayline.loadtest.commands;

import io.delayline.loadtest.deployment.OperatorShell;
import io.delayline.loadtest.deployment.RunningScript;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** {@code loadtest/commands --costs}: asks each build the same questions at two sizes. */
public final class CommandCostBenchmark {
  private static final int SMALL = 1_500;
  private static final int LARGE = 10 * SMALL;
  private static final Duration DOWNTIME = Duration.ofSeconds(90);

  /** The other records follow this long after the delivery that {@code find} looks for. */
  private static final Duration AFTER_DELIVERY = Duration.ofSeconds(30);

  private static final String ROW = "%-26s %-6s %6s %9s %11s %6s %10s %8s  %s%n";

  private final CommandMeter meter;
  private final Path directory;

  /** The launchers of {@code delayline}, by the name of their build. */
  private final Map<String, String> builds;

  private final List<UsedSite> sites;

  private CommandCostBenchmark(
      CommandMeter meter, Path directory, Map<String, String> builds, List<UsedSite> sites) {
    this.meter = meter;
    this.directory = directory;
    this.builds = builds;
    this.sites = sites;
  }

  /** Takes a working directory, and then the name and the launcher of each build. */
  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path directory = Path.of(arguments[0]);
    Map<String, String> builds = new LinkedHashMap<>();
    for (int i = 1; i < arguments.length; i += 2) {
      builds.put(arguments[i], arguments[i + 1]);
    }
    try (var meter = new CommandMeter();
        var world = World.start(new WorldOptions(directory, meter.broker(), 0, 0));
        var small = new UsedSite(world, SMALL);
        var large = new UsedSite(world, LARGE)) {
      new CommandCostBenchmark(meter, directory, builds, List.of(small, large)).run();
    }
  }

  private void run() throws IOException, InterruptedException {
    sites.forEach(UsedSite::start);
    sites.forEach(site -> site.sendMessages(List.copyOf(builds.keySet())));
    sites.forEach(UsedSite::awaitIntake);
    Thread.sleep(AFTER_DELIVERY);
    sites.forEach(UsedSite::sendOtherRecords);
    sites.forEach(UsedSite::awaitIntake);
    for (UsedSite site : sites) {
      Files.write(directory.resolve(site.size() + ".jsonl"), site.burstLines().toList());
    }

    System.out.printf(
        ROW,
        "Question",
        "Build",
        "Size",
        "Kafka KB",
        "Connections",
        "Calls",
        "Read units",
        "Scan/s",
        "Answer");
    askState("find, delivered", "delivered");
    askState("find, delivered after 1 s", "unindexed");
    askState("find, waiting", "waiting");
    askState("find, lone", "lone-$BUILD");
    askState("find, in a burst", "burst-$((SIZE / 2))");
    ask(
        "send --if-absent",
        "send $TARGET --jsonl --file $SIZE.jsonl --if-absent --dry-run 2>&1 | grep -o '[0-9,]*"
            + " absent'");
    ask("export", "export | wc -l");
    ask("reschedule, lone", "reschedule $TARGET --id lone-$BUILD --for 4d >/dev/null; echo moved");
    ask(
        "reschedule, in a burst",
        "reschedule $TARGET --id burst-$((SIZE / 3 + NUMBER)) --for 4d >/dev/null; echo moved");

    sites.forEach(UsedSite::stopReplica);
    Thread.sleep(DOWNTIME);
    sites.forEach(UsedSite::startReplica);
    ask("pending, after 90 s down", "pending --limit 1000 | grep -c ' late-'");
  }

  private void askState(String question, String id) {
    ask(question, "find $TARGET --id %s | grep -oE '^[A-Z_][A-Z_ ]{3,}'".formatted(id));
  }

  /** Runs a command with each build at each size. It must succeed, and print a short answer. */
  private void ask(String question, String command) {
    for (String build : builds.keySet()) {
      for (UsedSite site : sites) {
        var answer = new StringBuilder();
        CommandMeter.Cost cost =
            meter.measure(
                site.site(), variables -> answer.append(run(command, build, site, variables)));
        System.out.printf(
            ROW,
            question,
            build,
            site.size(),
            cost.kafkaBytes() / 1_000,
            cost.connections(),
            cost.calls(),
            Math.round(cost.readUnits()),
            Math.round(cost.scanRate()),
            answer.toString().strip().replaceAll("(?s).*[\"\n]", ""));
      }
    }
  }

  private String run(String command, String build, UsedSite site, Map<String, String> variables) {
    variables.put("LAUNCHER", builds.get(build));
    variables.put("BUILD", build);
    variables.put("NUMBER", String.valueOf(List.copyOf(builds.keySet()).indexOf(build)));
    variables.put("TARGET", site.target());
    variables.put("SIZE", String.valueOf(site.size()));
    try (RunningScript script =
        new OperatorShell(variables, directory)
            .start("unset CLASSPATH; \"$LAUNCHER\" " + command)) {
      return script.awaitExit(OperatorShell.TIMEOUT);
    }
  }
}
