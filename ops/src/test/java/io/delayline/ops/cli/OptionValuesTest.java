package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.ops.base.terminal.CommandRunner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Every option of every command takes its value as it was typed. */
class OptionValuesTest {

  @TempDir Path directory;

  @Test
  void everyTextOptionKeepsItsValue() throws IOException {
    Path file = Files.writeString(directory.resolve("ops"), "other");
    List<String> values =
        List.of(
            "@@ops",
            "@" + file,
            "@",
            "-",
            "--",
            "-1",
            "-h",
            "-hV",
            "--help",
            "--json",
            "--id=x",
            "list",
            "\"a b\"",
            "'a'",
            "\"",
            " a ",
            "a=b",
            "=a",
            "${user.home}",
            "_NULL_",
            "a\\n",
            "");
    CommandLine root = DelaylineCli.create(_ -> true);
    List<String> checked = new ArrayList<>();
    for (CommandSpec command : commands(root).toList()) {
      command.parser().collectErrors(true); // The required options are missing.
      for (OptionSpec option : command.options()) {
        if (List.of(option.auxiliaryTypes()).equals(List.of(String.class))
            && option.splitRegex().isEmpty()) {
          checked.add(command.name() + " " + option.longestName());
          for (String value : values) {
            assertThat(parse(root, command, option, option.longestName(), value))
                .as(checked.getLast())
                .containsExactly(value);
            assertThat(parse(root, command, option, option.longestName() + "=" + value))
                .as(checked.getLast() + "=")
                .containsExactly(value);
          }
        }
      }
    }
    assertThat(checked).contains("cancel --id", "send --value", "send --header", "stop --id");
  }

  private static Stream<CommandSpec> commands(CommandLine line) {
    return Stream.concat(
        Stream.of(line.getCommandSpec()),
        line.getSubcommands().values().stream().flatMap(OptionValuesTest::commands));
  }

  private static List<Object> parse(
      CommandLine root, CommandSpec command, OptionSpec option, String... words) {
    root.parseArgs(
        Stream.concat(Stream.of(command.qualifiedName().split(" ")).skip(1), Stream.of(words))
            .toArray(String[]::new));
    return option.typedValues().stream()
        .map(value -> value instanceof List<?> one ? (Object) one.getFirst() : value)
        .toList();
  }

  @Test
  void readsAFileWhereNoValueIsExpected() throws IOException {
    Path file = directory.resolve("arguments");
    Files.writeString(file, "orders # the target\n--id @@ops --key 'a b' @" + file + " --value");
    var send =
        DelaylineCli.create("send"::equals).parseArgs("send", "@" + file, "@" + file).subcommand();
    assertThat(send.matchedArgs())
        .flatMap(CommandLine.Model.ArgSpec::originalStringValues)
        .containsExactly("orders", "@@ops", "a b", "@" + file);
  }

  @Test
  void twoDashesEndTheOptionsUnlessTheyAreAValue() {
    var find =
        DelaylineCli.create("find"::equals)
            .parseArgs("find", "--id", "--", "--", "-orders")
            .subcommand();
    assertThat(find.matchedArgs())
        .flatMap(CommandLine.Model.ArgSpec::originalStringValues)
        .containsExactly("--", "-orders");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\"a\"", "a\"b", "@@a=b", "\"a=b\"c", "a\\\"b"})
  void aHeaderOverrideKeepsItsQuotes(String value) {
    var options = new HeaderOverrideOptions();
    CommandRunner.create(options).parseArgs("--set", "delay-id=" + value);
    assertThat(options.toOverrides().set()).containsEntry("delay-id", value);
  }
}
