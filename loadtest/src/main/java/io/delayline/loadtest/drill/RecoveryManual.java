package io.delayline.loadtest.drill;

import io.delayline.local.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Runs the commands of docs/recovery.md in order. The emulators have neither ECS nor backups, so
 * this class carries out the {@code aws} commands itself.
 *
 * @param settings of the replicas
 * @param restore creates the copy of the table under a name
 * @param repeatPurges runs if the plan says that it does not know the latest purges
 */
record RecoveryManual(
    DrillContext context,
    Map<String, String> settings,
    Consumer<String> restore,
    Runnable repeatPurges) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```");
  private static final Pattern RESTORE_TO = Pattern.compile("restored to (\\S+Z)");
  private static final String UNKNOWN_PURGES = "does not record purges";

  void follow(Instant damagedAt) {
    Map<String, String> variables = new HashMap<>(settings);
    variables.put("NAME", context.site().table());
    variables.put("DAMAGED_AT", damagedAt.toString());
    for (String command : commands()) {
      OperatorShell shell = context.shell(variables);
      if (command.startsWith("aws ")) {
        aws(shell.run("printf '%s\\n' " + command).lines().toList());
        continue;
      }
      String output = shell.run(command);
      RESTORE_TO.matcher(output).results().forEach(to -> variables.put("RESTORE_TO", to.group(1)));
      if (output.contains(UNKNOWN_PURGES) && !command.contains("--dry-run")) {
        repeatPurges.run();
      }
    }
  }

  private static List<String> commands() {
    Path page = Directories.local().resolve("../../docs/recovery.md").normalize();
    try {
      return BLOCK
          .matcher(Files.readString(page))
          .results()
          .flatMap(block -> block.group(1).replace("\\\n", "").lines())
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read " + page, e);
    }
  }

  private void aws(List<String> words) {
    switch (words.get(2)) {
      case "describe-scalable-targets", "wait" -> {}
      case "register-scalable-target" -> {
        if (!option(words, "--min-capacity").equals("0")) {
          context.startOneOrTwo(settings);
        }
      }
      case "update-service" -> {
        while (context.replicas().size() > Integer.parseInt(option(words, "--desired-count"))) {
          context.stopOldest();
        }
      }
      case "restore-table-to-point-in-time" -> restore.accept(option(words, "--target-table-name"));
      default -> throw new IllegalStateException("The drill has no stand-in for " + words);
    }
  }

  private static String option(List<String> words, String name) {
    return words.get(words.indexOf(name) + 1);
  }
}
