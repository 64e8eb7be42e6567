package io.delayline.sim.explore;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jacoco.agent.rt.RT;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.ILine;
import org.jacoco.core.analysis.IMethodCoverage;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataReader;
import org.jacoco.core.data.ExecutionDataStore;

/**
 * Counts the runs that reach each line and branch, from JaCoCo's probes. Thread-safe.
 *
 * <p>Mapping probes to lines after each run would cost more than many runs do. So this counts the
 * runs of each probe, and maps them once: code gets the highest count of the probes that prove that
 * it ran. That is exact for straight code, and a lower bound for code that branches again before
 * its next probe. A line whose call always throws passes no probe, and appears not to be reached.
 */
final class BranchCounter {
  /**
   * A line of a method.
   *
   * @param runs the runs of each branch, highest first; a line without a condition has one entry
   */
  record LineCount(int number, List<Integer> runs) {}

  private record ProbeCounts(long classId, List<Integer> runs) {}

  private final Map<String, ProbeCounts> classes = new HashMap<>();

  /** Returns the flags that make a worker send the probes of these packages. */
  static List<String> jvmFlags(List<String> packages) throws URISyntaxException {
    Path agent = Path.of(RT.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    String includes = packages.stream().map(name -> name + ".*").collect(Collectors.joining(":"));
    return List.of(
        "-javaagent:" + agent + "=output=none,excludes=*.Fake*:*.TestTable*,includes=" + includes,
        "-D" + WorkerMain.SEND_PROBES + "=true");
  }

  /** Ignores tests without a seed, because those that disable a safeguard are among them. */
  synchronized void add(WorkerResult result) throws IOException {
    if (result.seeded()) {
      var reader =
          new ExecutionDataReader(
              new ByteArrayInputStream(Base64.getDecoder().decode(result.probes())));
      reader.setSessionInfoVisitor(_ -> {});
      reader.setExecutionDataVisitor(this::count);
      reader.read();
    }
  }

  private void count(ExecutionData data) {
    boolean[] probes = data.getProbes();
    List<Integer> runs =
        classes
            .computeIfAbsent(
                data.getName(),
                _ ->
                    new ProbeCounts(
                        data.getId(), new ArrayList<>(Collections.nCopies(probes.length, 0))))
            .runs();
    for (int i = 0; i < probes.length; i++) {
      if (probes[i]) {
        runs.set(i, runs.get(i) + 1);
      }
    }
  }

  /** Returns the lines of a class, without its static initializer and its nested classes. */
  synchronized List<LineCount> lines(Class<?> type) throws IOException {
    String name = type.getName().replace('.', '/');
    byte[] classFile;
    try (InputStream in = Objects.requireNonNull(type.getResourceAsStream("/" + name + ".class"))) {
      classFile = in.readAllBytes();
    }
    ProbeCounts counts = classes.getOrDefault(name, new ProbeCounts(0, List.of(0)));
    Map<String, LineCount> lines = new LinkedHashMap<>();
    for (int threshold : new TreeSet<>(counts.runs())) {
      boolean[] probes = new boolean[counts.runs().size()];
      for (int i = 0; i < probes.length; i++) {
        probes[i] = counts.runs().get(i) >= threshold;
      }
      var store = new ExecutionDataStore();
      store.put(new ExecutionData(counts.classId(), name, probes));
      new Analyzer(
              store,
              coverage -> coverage.getMethods().forEach(method -> raise(lines, method, threshold)))
          .analyzeClass(classFile, name);
    }
    return List.copyOf(lines.values());
  }

  /** Raises the counts of what the method's coverage includes. */
  private static void raise(Map<String, LineCount> lines, IMethodCoverage method, int runs) {
    if (method.getName().equals("<clinit>") || method.getName().startsWith("lambda$static$")) {
      return;
    }
    for (int number = method.getFirstLine(); number <= method.getLastLine(); number++) {
      ILine line = method.getLine(number);
      if (line.getInstructionCounter().getTotalCount() > 0) {
        int branches = line.getBranchCounter().getTotalCount();
        int reached =
            branches > 0
                ? line.getBranchCounter().getCoveredCount()
                : Math.min(1, line.getInstructionCounter().getCoveredCount());
        var unreached =
            new LineCount(number, new ArrayList<>(Collections.nCopies(Math.max(1, branches), 0)));
        LineCount count =
            lines.computeIfAbsent(method.getName() + method.getDesc() + number, _ -> unreached);
        Collections.fill(count.runs().subList(0, reached), runs);
      }
    }
  }
}
