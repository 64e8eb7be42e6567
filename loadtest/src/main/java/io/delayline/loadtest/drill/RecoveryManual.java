package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.OperatorShell;
import io.delayline.loadtest.deployment.RunningScript;
import io.delayline.local.Directories;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Runs the commands of one section of docs/operator/recovery.md in order. The emulators have
 * neither ECS nor backups, so this class carries out the {@code aws} commands itself.
 *
 * @param settings of the replicas. Only the dry run gets them, because it has neither the table nor
 *     the copy to take them from.
 * @param restore creates the copy of the table under a name
 * @param repeatPurges runs if the plan says that it does not know the latest purges
 * @param exitCode what the full comparison must end with
 */
record RecoveryManual(
    DrillContext context,
    Map<String, String> settings,
    Consumer<String> restore,
    Runnable repeatPurges,
    int exitCode) {
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```sh\n(.*?)^```");
  private static final Pattern RESTORE_TO = Pattern.compile("restored to (\\S+Z)");
  private static final String START_REPLICAS = "Start the replicas now";
  private static final String UNKNOWN_PURGES = "repeat those purges and undos";

  /** Follows a section that restores no copy. */
  RecoveryManual(DrillContext context, Map<String, String> settings) {
    this(context, settings, _ -> {}, () -> {}, 0);
  }

  void follow(String section, Instant damagedAt) {
    Map<String, String> variables = new HashMap<>();
    variables.put("NAME", context.site().table());
    variables.put("DAMAGED_AT", damagedAt.toString());
    follow(commands(section).iterator(), variables);
  }

  private void follow(Iterator<String> commands, Map<String, String> variables) {
    while (commands.hasNext()) {
      String command = commands.next();
      Map<String, String> known = new HashMap<>(variables);
      if (command.contains("--dry-run")) {
        known.putAll(settings);
      }
      OperatorShell shell = context.shell(known);
      if (command.startsWith("aws ")) {
        aws(shell.run("printf '%s\\n' " + command).lines().toList());
      } else if (context.replicas().isEmpty() && !command.contains("--dry-run")) {
        try (RunningScript recovery = shell.runUntil(command, START_REPLICAS)) {
          if (recovery.output().contains(UNKNOWN_PURGES)) {
            repeatPurges.run();
          }
          follow(commands, variables);
          recovery.awaitExit(OperatorShell.TIMEOUT, exitCode);
        }
      } else {
        RESTORE_TO
            .matcher(shell.run(command))
            .results()
            .forEach(to -> variables.put("RESTORE_TO", to.group(1)));
      }
    }
  }

  private static List<String> commands(String section) {
    Path page = Directories.local().resolve("../../docs/operator/recovery.md").normalize();
    try {
      String text =
          Stream.of(Files.readString(page).split("(?m)^## "))
              .filter(each -> each.startsWith(section + "\n"))
              .findFirst()
              .orElseThrow(() -> new IllegalStateException(page + " has no section " + section));
      return BLOCK
          .matcher(text)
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
