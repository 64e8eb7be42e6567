package io.delayline.ops.cli;

import io.delayline.ops.action.send.LineRecords;
import io.delayline.ops.action.send.SendCondition;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that read records from lines, and select among them. */
final class SendInputOptions {
  @Option(
      names = "--lines",
      description = "Send each non-empty line of standard input or --file as a value.")
  private boolean lines;

  @Option(
      names = "--jsonl",
      description = "Like --lines, but each line describes a record in JSON.")
  private boolean jsonl;

  @Option(
      names = "--from-line",
      paramLabel = "N",
      description =
          "Skip the lines before line N. Line numbers and the numbers of --id stay the same."
              + " Also turns off the check for an input that was sent before.")
  private long fromLine = 1;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Option(
      names = "--if-absent",
      description =
          "Skip each line whose id is known, even if it is cancelled or delivered. A purged id is"
              + " absent.")
  private boolean ifAbsent;

  @Option(
      names = "--if-pending",
      description =
          "Replace the waiting message or series of each line's id. Skip the other lines.")
  private boolean ifPending;

  /** Throws {@link IllegalArgumentException} if the options do not fit together. */
  void validate(int count) {
    if (Stream.of(lines, jsonl, count > 1).filter(given -> given).count() > 1) {
      throw new IllegalArgumentException("Give only one of --lines, --jsonl and --count.");
    }
    if (fromLine < 1 || (fromLine > 1 && !hasLines())) {
      throw new IllegalArgumentException(
          "--from-line counts from 1, and needs --lines or --jsonl.");
    }
    if ((ifAbsent && ifPending) || (condition().isPresent() && !hasLines())) {
      throw new IllegalArgumentException(
          "Give only one of --if-absent and --if-pending, with --jsonl or --lines.");
    }
  }

  boolean hasLines() {
    return lines || jsonl;
  }

  boolean isJson() {
    return jsonl;
  }

  OptionalLong fromLine() {
    boolean isGiven = !spec.findOption("--from-line").originalStringValues().isEmpty();
    return isGiven ? OptionalLong.of(fromLine) : OptionalLong.empty();
  }

  Optional<SendCondition> condition() {
    return ifPending
        ? Optional.of(SendCondition.IF_PENDING)
        : Optional.of(SendCondition.IF_ABSENT).filter(_ -> ifAbsent);
  }

  /** Returns a warning if the file's name suggests another option. */
  Optional<String> warningFor(String file) {
    if (lines && file.matches("(?i).*\\.(csv|tsv)")) {
      return Optional.of(
          "The file looks like CSV, but its cells are not read. " + LineRecords.CSV_ADVICE);
    }
    return Optional.of(
            "The file looks like JSON lines, but its fields are not read. To read them, use"
                + " --jsonl.")
        .filter(_ -> !jsonl && file.matches("(?i).*\\.(jsonl|ndjson)"));
  }
}
