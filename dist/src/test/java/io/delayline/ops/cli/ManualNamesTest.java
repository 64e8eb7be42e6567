package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import io.delayline.config.ConfigReader;
import io.delayline.runtime.ConfigurationException;
import io.delayline.telemetry.DeclaredMeters;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/**
 * The commands, settings, metrics and Terraform variables in the manual and the runbooks exist.
 * This test is in this module because only this module has {@code delayline dev}.
 */
class ManualNamesTest {
  /** A shell word, up to an operator or a comment. */
  private static final String WORD = "(?!#)(?:'[^']*'|\"[^\"]*\"|[^\\s'\"|;&<>)])+";

  private static final String COMMAND =
      "(?:^|[|;&(]|docker exec \\S+) *(?:delayline |localstack/(?:launch"
          + " |(?=(?:up|send|watch)\\b)))"
          + "([a-z][a-z-]*(?: +%s)*)".formatted(WORD);

  /** The launcher runs these without Java. */
  private static final Set<String> SCRIPTS = Set.of("log", "metric", "settings", "install-client");

  /** Names that only look like those of a metric or of a Terraform variable. */
  private static final Set<String> OTHER_NAMES =
      Set.of(
          "delayline.value.serializer",
          "delayline.jar",
          "delay_id",
          "delay_outbox",
          "delay_outbox_latest",
          "message_key",
          "headers_for_retry",
          "read_committed");

  @Test
  void commandsInCodeBlocksAreComplete() throws IOException {
    assertAll(page -> find(COMMAND, page.codeLines()), ManualNamesTest::parses);
    assertThat(parses("watch --for 1h")).isFalse();
  }

  /** A sentence may omit required arguments, which {@code --help} excuses. */
  @Test
  void commandsInSentencesHaveTheirOptions() throws IOException {
    assertAll(
        page -> find(COMMAND, page.codeSpans()),
        command -> parses(command.replace(" --help", "") + " --help"));
    assertThat(parses("series list --unknown --help")).isFalse();
  }

  @Test
  void settingsExist() throws IOException {
    assertAll(
        page -> find("\\b(DELAYLINE_\\w+)", Stream.of(page.text())), ManualNamesTest::isSetting);
    assertThat(isSetting("DELAYLINE_UNKNOWN")).isFalse();
  }

  @Test
  void metricsExist() throws Exception {
    Set<String> known = new HashSet<>(OTHER_NAMES);
    for (String meter : DeclaredMeters.names()) {
      String prometheus = meter.replace('.', '_');
      known.addAll(List.of(meter, prometheus, prometheus + "_total"));
    }

    assertAll(page -> find("(?:^|[ (])(delayline(?:[._][a-z0-9]+)+)", code(page)), known::contains);
  }

  @Test
  void terraformVariablesAndOutputsExist() throws IOException {
    Set<String> known = new HashSet<>(OTHER_NAMES);
    for (String file :
        List.of(
            "terraform/variables.tf", "terraform/outputs.tf", "terraform/pipeline/variables.tf")) {
      List<String> lines = Files.readAllLines(Released.REPOSITORY.resolve(file));
      find("^(?:variable|output) \"(\\w+)\"", lines.stream()).forEach(known::add);
    }

    assertAll(ManualNamesTest::terraformNames, known::contains);
  }

  private static Stream<String> terraformNames(ManualPage page) {
    return Stream.of(
            find("^(?!delayline_)([a-z0-9]+(?:_[a-z0-9]+)+)$", page.codeSpans()),
            find("^([a-z0-9_]+) = ", page.codeSpans()),
            find("(?:-var|terraform output -raw) (\\w+)", code(page)),
            find("Terraform variable `(\\w+)", Stream.of(page.text())),
            find("(?m)^(\\w+) *=", find("```hcl\n([^`]*)", Stream.of(page.text()))))
        .flatMap(names -> names);
  }

  private static void assertAll(Function<ManualPage, Stream<String>> names, Predicate<String> valid)
      throws IOException {
    Map<String, Boolean> results = new HashMap<>();
    List<String> invalid = new ArrayList<>();
    for (ManualPage page : ManualPage.all()) {
      names
          .apply(page)
          .filter(name -> !results.computeIfAbsent(name, valid::test))
          .forEach(name -> invalid.add(page.name() + ": " + name));
    }
    assertThat(results).as("what the pages name").hasSizeGreaterThan(10);
    assertThat(invalid).as("what the pages name, but the product does not accept").isEmpty();
  }

  private static boolean parses(String command) {
    List<String> words =
        Pattern.compile(WORD)
            .matcher(command.replaceFirst("^up\\b", "dev"))
            .results()
            .map(MatchResult::group)
            .map(word -> word.replaceAll("'([^']*)'|\"([^\"]*)\"", "$1$2"))
            .toList();
    if (SCRIPTS.contains(words.getFirst())) {
      return true;
    }
    try {
      return DelaylineCli.create(words::contains)
          .parseArgs(words.toArray(String[]::new))
          .asCommandLineList()
          .stream()
          .allMatch(line -> line.getUnmatchedArguments().isEmpty());
    } catch (CommandLine.ParameterException _) {
      return false;
    }
  }

  /** A name that ends with an underscore is a prefix. */
  private static boolean isSetting(String name) {
    try {
      new ConfigReader(1L << 30, _ -> Optional.empty())
          .read(Map.of(name.endsWith("_") ? name + "NAME" : name, ""));
      return true;
    } catch (ConfigurationException e) {
      return !String.valueOf(e.getMessage()).contains("is not a known setting");
    }
  }

  private static Stream<String> code(ManualPage page) {
    return Stream.concat(page.codeLines(), page.codeSpans());
  }

  /** Returns the first group of every match. */
  private static Stream<String> find(String regex, Stream<String> texts) {
    Pattern pattern = Pattern.compile(regex);
    return texts.flatMap(text -> pattern.matcher(text).results()).map(match -> match.group(1));
  }
}
