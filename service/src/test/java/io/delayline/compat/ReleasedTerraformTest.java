package io.delayline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A configuration written for the released Terraform modules remains valid. The patterns rely on
 * the layout of {@code terraform fmt}, which {@code terraform/check} enforces.
 */
class ReleasedTerraformTest {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^(variable|output) \"([\\w-]+)\" \\{(|.*?^)}");

  /** A top-level argument of a block, with its continuation lines. */
  private static final Pattern ARGUMENT =
      Pattern.compile("(?m)^  (type|default|value) += (.*(?:\\n(?:    |  [})\\]]).*)*)");

  private static final Pattern ATTRIBUTE = Pattern.compile("(\\w+) += ");

  /** Released defaults that were given up on purpose. The changelog has their upgrade steps. */
  private static final List<String> FORMER_DEFAULTS =
      List.of(
          "variable burst_forecast default false",
          "variable burst_queue default \"off\"",
          "variable targets_allowed default [\"*\"]");

  @ParameterizedTest
  @ValueSource(strings = {"terraform", "terraform/pipeline"})
  void keepsVariablesAndOutputsAndRequiresNoNewVariable(String module) throws IOException {
    String fixture = "interface/" + module.replace('/', '-') + ".txt";
    List<String> entries = new ArrayList<>();
    List<String> required = new ArrayList<>();
    for (MatchResult block : BLOCK.matcher(source(module)).results().toList()) {
      String name = block.group(1) + " " + block.group(2);
      entries.add(name);
      ARGUMENT
          .matcher(block.group(3))
          .results()
          .flatMap(argument -> describe(argument.group(1), argument.group(2)))
          .forEach(fact -> entries.add(name + " " + fact));
      if (name.startsWith("variable") && !block.group(3).contains("\n  default ")) {
        required.add(name);
      }
    }

    assertThat(entries).doesNotContainAnyElementsOf(FORMER_DEFAULTS);
    if (module.equals("terraform")) {
      entries.addAll(FORMER_DEFAULTS);
    }
    Released.assertStillOffered(fixture, entries);
    assertThat(required).as("variables without a default").isSubsetOf(Released.lines(fixture));
  }

  /** The manual sends readers to {@code variables.tf} for every variable. */
  @ParameterizedTest
  @ValueSource(strings = {"terraform", "terraform/pipeline"})
  void describesEveryVariableInVariablesTf(String module) throws IOException {
    String described = Files.readString(Released.REPOSITORY.resolve(module + "/variables.tf"));

    assertThat(BLOCK.matcher(source(module)).results().map(MatchResult::group))
        .filteredOn(block -> block.startsWith("variable"))
        .isNotEmpty()
        .allMatch(block -> described.contains(block) && block.contains("\n  description "));
  }

  /** Lists the attributes of an object separately, so that the object can gain attributes. */
  private static Stream<String> describe(String argument, String expression) {
    if (!argument.equals("default") && expression.matches("(?s)(object\\()?\\{.*")) {
      return ATTRIBUTE.matcher(expression).results().map(match -> "attribute " + match.group(1));
    }
    return argument.equals("value")
        ? Stream.empty()
        : Stream.of(argument + " " + expression.replaceAll("\\s+", " "));
  }

  private static String source(String module) throws IOException {
    StringBuilder source = new StringBuilder();
    try (var files = Files.newDirectoryStream(Released.REPOSITORY.resolve(module), "*.tf")) {
      for (Path file : files) {
        source.append(Files.readString(file));
      }
    }
    return source.toString();
  }
}
