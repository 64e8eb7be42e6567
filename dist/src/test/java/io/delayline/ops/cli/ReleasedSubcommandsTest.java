package io.delayline.ops.cli;

import io.delayline.compat.Released;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;

/** The {@code delayline} command keeps its subcommands and options. */
class ReleasedSubcommandsTest {

  /** Excludes the values that only stand for "not set" or "unlimited". */
  private static final Pattern PLAIN_DEFAULT =
      Pattern.compile("\\d+|PT\\d{1,3}[HMS]|(?!null|false)[a-z-]+");

  private final List<String> entries = new ArrayList<>();

  @Test
  void keepsSubcommandsOptionsAndDefaults() {
    addCommand("delayline", DelaylineCli.create(_ -> true));

    Released.assertStillOffered(
        "interface/subcommands.txt",
        entries,
        "delayline pending --thorough",
        "delayline pending --thorough is optional");
  }

  private void addCommand(String command, CommandLine line) {
    entries.add(command);
    for (var option : line.getCommandSpec().options()) {
      String value = option.arity().max() > 0 ? "=" : "";
      Stream.of(option.names()).forEach(name -> addArgument(command + " " + name + value, option));
    }
    for (var parameter : line.getCommandSpec().positionalParameters()) {
      addArgument(command + " argument " + parameter.index().min(), parameter);
    }
    line.getSubcommands().forEach((name, sub) -> addCommand(command + " " + name, sub));
  }

  private void addArgument(String name, ArgSpec argument) {
    entries.add(name);
    if (argument.required()) {
      return;
    }
    entries.add(name + " is optional");
    String initial = String.valueOf(argument.defaultValueString());
    if (PLAIN_DEFAULT.matcher(initial).matches()) {
      entries.add(name + " defaults to " + initial);
    }
  }
}
