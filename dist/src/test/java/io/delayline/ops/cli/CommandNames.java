package io.delayline.ops.cli;

import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Lists what {@code delayline} can do, for tests that must cover every command. */
public final class CommandNames {
  private CommandNames() {}

  /** Returns names such as {@code purge} and {@code purge undo}, but no mere group of commands. */
  public static List<String> all() {
    return below("", DelaylineCli.create(_ -> true)).toList();
  }

  private static Stream<String> below(String prefix, CommandLine parent) {
    return parent.getSubcommands().values().stream()
        .flatMap(command -> {
          String name = prefix + command.getCommandName();
          boolean isGroup =
              !command.getSubcommands().isEmpty()
                  && command.getCommandSpec().positionalParameters().isEmpty();
          return Stream.concat(
              isGroup ? Stream.empty() : Stream.of(name), below(name + " ", command));
        });
  }
}
