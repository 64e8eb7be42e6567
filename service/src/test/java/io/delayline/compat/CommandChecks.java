package io.delayline.compat;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Checks the flags and exit codes of a module's commands. Each command runs the main class that its
 * script names, on the test class path, because the script itself would start a Maven build.
 */
public final class CommandChecks {
  /** An option at the start of a help line. Descriptions are indented further. */
  private static final Pattern OPTION =
      Pattern.compile("^ {2,6}((?:-[\\w-]+, )*-[\\w-]+=?)", Pattern.MULTILINE);

  private static final Pattern LAUNCH = Pattern.compile("launch\" (?:--of \\S+ (\\S+) )?(\\S+)");
  private static final Pattern DEFAULT_MAIN = Pattern.compile("(?m)^main=(\\S+)");

  private CommandChecks() {}

  /**
   * Runs the module's rows of {@code tables/commands.txt} in a temporary directory.
   *
   * @param withdrawn as for {@link Released#assertStillOffered}
   */
  public static void assertCompatible(String module, Path directory, String... withdrawn) {
    List<List<String>> rows =
        Released.rows("tables/commands.txt")
            .filter(row -> row.getFirst().startsWith(module + "/"))
            .toList();
    Released.assertStillOffered(
        "interface/commands-" + module + ".txt",
        rows.parallelStream().flatMap(row -> check(row, directory)).toList(),
        withdrawn);
  }

  /** Returns the options that a help text lists. An option that takes a value ends with "=". */
  public static Stream<String> flags(String help) {
    return OPTION.matcher(help).results().flatMap(option -> Stream.of(option.group(1).split(", ")));
  }

  /** Returns the flags or JSON fields that the row's command printed. */
  private static Stream<String> check(List<String> row, Path directory) {
    String command = row.getFirst();
    String output;
    try {
      output = run(command, Integer.parseInt(row.get(1)), directory);
    } catch (IOException | InterruptedException e) {
      throw new AssertionError("Cannot run " + command, e);
    }
    assertThat(output.split("[^\\w-]+")).as(command).containsAll(row.subList(2, row.size()));
    if (command.endsWith("--json")) {
      return JsonFields.of(command, output).stream();
    }
    return command.endsWith("--help")
        ? flags(output).map(flag -> command.replace("--help", flag))
        : Stream.empty();
  }

  private static String run(String command, int exitCode, Path directory)
      throws IOException, InterruptedException {
    List<String> words = List.of(command.split(" "));
    List<String> line = new ArrayList<>();
    line.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    line.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    line.addAll(List.of("-cp", System.getProperty("java.class.path")));
    line.addAll(entryPoint(words.getFirst()));
    line.addAll(words.subList(1, words.size()));
    Path out = Files.createTempFile(directory, "command", ".out");
    Path err = Files.createTempFile(directory, "command", ".err");
    ProcessBuilder builder = new ProcessBuilder(line).directory(directory.toFile());
    builder.environment().keySet().removeIf(name -> name.matches("(DELAYLINE|AWS)_.*"));
    Process process = builder.redirectOutput(out.toFile()).redirectError(err.toFile()).start();
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s has exited", command).isTrue();
    } finally {
      process.destroyForcibly();
    }
    assertThat(process.exitValue())
        .as(
            "exit code of %s, which printed: %s",
            command, new String(Files.readAllBytes(err), UTF_8))
        .isEqualTo(exitCode);
    return new String(Files.readAllBytes(out), UTF_8);
  }

  private static List<String> entryPoint(String script) throws IOException {
    Matcher launch = find(LAUNCH, script);
    return launch.group(1) != null
        ? List.of(launch.group(1))
        : List.of(find(DEFAULT_MAIN, "localstack/launch").group(1), launch.group(2));
  }

  private static Matcher find(Pattern pattern, String script) throws IOException {
    Matcher matcher = pattern.matcher(Files.readString(Released.REPOSITORY.resolve(script)));
    assertThat(matcher.find()).as("%s matches %s", script, pattern).isTrue();
    return matcher;
  }
}
