package io.delayline.dev;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.ops.base.EmulatorWarnings;
import io.delayline.ops.base.terminal.TerminalText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Follows the replicas' log files and returns their warnings and errors. Not thread-safe. */
final class RelayWarnings {
  private static final Pattern LOG_LINE = Pattern.compile("\\S+ (WARN|ERROR) +\\S+ - (.*)");

  /** Far more than the longest log line. */
  private static final int READ_BYTES = 1 << 20;

  private static final int MAX_LINES_PER_POLL = 10;
  private static final int REMEMBERED_WARNINGS = 100;

  private final List<Path> logs;
  private final Map<Path, Long> positions = new HashMap<>();

  /** Every replica logs the same warning, and one copy is enough. */
  private final SequencedSet<String> recent = new LinkedHashSet<>();

  RelayWarnings(List<Path> logs) {
    this.logs = List.copyOf(logs);
  }

  /** Returns the new ones among these warnings and those logged since the previous call. */
  List<String> poll(List<String> own) {
    List<String> warnings = new ArrayList<>();
    own.stream()
        .filter(this::isNew)
        .forEach(text -> warnings.add("warning  " + TerminalText.line(text)));
    for (Path log : logs) {
      for (String line : readNewLines(log)) {
        Matcher parts = LOG_LINE.matcher(line);
        if (parts.matches() && !EmulatorWarnings.matches(line) && isNew(parts.group(2))) {
          String level = parts.group(1).equals("WARN") ? "warning  " : "error    ";
          warnings.add(level + TerminalText.line(parts.group(2)));
        }
      }
    }
    int omitted = warnings.size() - MAX_LINES_PER_POLL;
    if (omitted > 0) {
      warnings.subList(MAX_LINES_PER_POLL, warnings.size()).clear();
      warnings.add("… and %d more warnings in the replicas' logs".formatted(omitted));
    }
    return warnings;
  }

  private boolean isNew(String message) {
    if (recent.size() > REMEMBERED_WARNINGS) {
      recent.removeFirst();
    }
    return recent.add(message);
  }

  /** Leaves a line that the replica is still writing for the next call. */
  private List<String> readNewLines(Path log) {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(positions.getOrDefault(log, 0L));
      byte[] bytes = in.readNBytes(READ_BYTES);
      int end = bytes.length;
      while (end > 0 && bytes[end - 1] != '\n') {
        end--;
      }
      positions.merge(log, (long) end, Long::sum);
      return new String(bytes, 0, end, UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the replica's log " + log, e);
    }
  }
}
