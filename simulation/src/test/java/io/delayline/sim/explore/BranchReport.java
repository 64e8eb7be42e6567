package io.delayline.sim.explore;

import io.delayline.adapter.aws.dynamodb.DynamoStores;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reports how often the runs reached the catch blocks and branches of the relay's stages.
 *
 * @param sources the root of the relay's sources
 */
record BranchReport(Path sources) {
  /**
   * The simulation replaces these packages, or their branches depend on input and not on faults.
   */
  private static final Set<String> NO_STAGES =
      Set.of("adapter", "app", "cli", "codec", "config", "headers", "model", "telemetry");

  /** The only adapter that the simulation runs. */
  private static final String TABLE_ADAPTER = DynamoStores.class.getPackageName();

  private static final int RARE_RUNS = 3;
  private static final int MAX_NAMED_FILES = 8;

  private record Site(String file, int line, String text, List<Integer> runs) {
    int fewestRuns() {
      return runs.getLast();
    }

    boolean isCatch() {
      return text.contains("catch (");
    }

    boolean isCondition() {
      return runs.size() > 1;
    }

    String row() {
      return "%-16s %s:%d  %s"
          .formatted(
              runs.stream().map(String::valueOf).collect(Collectors.joining("/")),
              file,
              line,
              text);
    }
  }

  List<String> packages() throws IOException {
    Path root = sources.resolve("io/delayline");
    try (Stream<Path> entries = Files.walk(root)) {
      return entries
          .filter(entry -> Files.isDirectory(entry) && !entry.equals(root))
          .map(directory ->
              sources.relativize(directory).toString().replace(File.separatorChar, '.'))
          .filter(name ->
              name.equals(TABLE_ADAPTER)
                  || Stream.of(name.split("\\.")).noneMatch(NO_STAGES::contains))
          .toList();
    }
  }

  /** Writes the full list to the file, and prints a summary. */
  void write(BranchCounter counter, Path file, PrintWriter out)
      throws IOException, ClassNotFoundException {
    List<Site> sites = new ArrayList<>();
    for (String stage : packages()) {
      for (Path source : list(sources.resolve(stage.replace('.', '/')))) {
        if (source.getFileName().toString().matches("\\w+\\.java")) {
          sites.addAll(sites(counter, stage, source));
        }
      }
    }
    sites.sort(
        Comparator.comparingInt(Site::fewestRuns)
            .thenComparing(Site::file)
            .thenComparingInt(Site::line));
    Stream<String> heading =
        Stream.of(
            "# Catch blocks, conditions, and other lines that few runs reached; the rarest first.",
            "# 90/0 means that at least 90 runs took one branch of the line, and none the other.",
            "# A line whose call threw in every run also shows 0.");
    Files.write(file, Stream.concat(heading, sites.stream().map(Site::row)).toList());

    out.println();
    out.println("Catch blocks: " + summary(sites.stream().filter(Site::isCatch)));
    out.println("Branches: " + summary(sites.stream().filter(Site::isCondition)));
    out.println(
        "Branches of the DynamoDB adapters: "
            + summary(
                sites.stream()
                    .filter(site -> site.isCondition() && site.file().startsWith("dynamodb/"))));
    out.println("Most lines with code that was never reached: " + leastReachedFiles(sites));
    out.println("The runs of each are in " + file);
  }

  private static List<Site> sites(BranchCounter counter, String stage, Path source)
      throws IOException, ClassNotFoundException {
    String name = source.getFileName().toString();
    String file = stage.substring(stage.lastIndexOf('.') + 1) + "/" + name;
    Class<?> outer =
        Class.forName(
            stage + "." + name.replace(".java", ""), false, BranchReport.class.getClassLoader());
    List<String> text = Files.readAllLines(source);
    List<Site> sites = new ArrayList<>();
    for (Class<?> type : outer.getNestMembers()) {
      for (BranchCounter.LineCount line : counter.lines(type)) {
        var site = new Site(file, line.number(), text.get(line.number() - 1).strip(), line.runs());
        if (site.isCatch()
            || site.isCondition()
            || (site.fewestRuns() <= RARE_RUNS && !site.text().equals("}"))) {
          sites.add(site);
        }
      }
    }
    return sites;
  }

  private static String summary(Stream<Site> sites) {
    List<Integer> runs = sites.flatMap(site -> site.runs().stream()).toList();
    return "%d of %d never reached, and %d in only 1 to %d runs."
        .formatted(
            Collections.frequency(runs, 0),
            runs.size(),
            runs.stream().filter(count -> count > 0 && count <= RARE_RUNS).count(),
            RARE_RUNS);
  }

  private static String leastReachedFiles(List<Site> sites) {
    Map<String, Long> lines =
        sites.stream()
            .filter(site -> site.fewestRuns() == 0)
            .collect(Collectors.groupingBy(Site::file, Collectors.counting()));
    return lines.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(MAX_NAMED_FILES)
        .map(entry -> "%n%6d %s".formatted(entry.getValue(), entry.getKey()))
        .collect(Collectors.joining());
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
