package io.delayline.ops.cli;

import io.delayline.compat.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Markdown of a page of the manual, or of a runbook. */
record ManualPage(String name, String text) {
  private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```\\w*\n(.*?)^ *```");
  private static final Pattern CODE_SPAN = Pattern.compile("`([^`]+)`");

  static List<ManualPage> all() throws IOException {
    List<Path> files = new ArrayList<>();
    files.add(Released.REPOSITORY.resolve("README.md"));
    files.add(Released.REPOSITORY.resolve("CONTRIBUTING.md"));
    for (String folder : List.of("docs", "ops/runbooks")) {
      try (Stream<Path> entries = Files.walk(Released.REPOSITORY.resolve(folder))) {
        entries.filter(file -> file.toString().endsWith(".md")).sorted().forEach(files::add);
      }
    }
    List<ManualPage> pages = new ArrayList<>();
    for (Path file : files) {
      String name = Released.REPOSITORY.relativize(file).toString();
      pages.add(new ManualPage(name, Files.readString(file)));
    }
    return pages;
  }

  /** Returns the lines of the code blocks. A continued line is joined with the next. */
  Stream<String> codeLines() {
    return CODE_BLOCK
        .matcher(text)
        .results()
        .flatMap(block -> block.group(1).replace("\\\n", " ").lines());
  }

  /** Returns the lines that can be wrapped, unlike those of code blocks, tables and headings. */
  Stream<String> proseLines() {
    return CODE_BLOCK
        .matcher(text)
        .replaceAll("")
        .lines()
        .filter(line -> !line.matches(" *[|#].*"));
  }

  /** Returns the code within sentences and tables. */
  Stream<String> codeSpans() {
    String prose = CODE_BLOCK.matcher(text).replaceAll("");
    return CODE_SPAN.matcher(prose).results().map(span -> span.group(1));
  }
}
