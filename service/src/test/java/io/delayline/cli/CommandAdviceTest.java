package io.delayline.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandAdviceTest {
  /** Only the classes that parse a command line know which options their reader has. */
  @Test
  void sharedMessagesNameNoBareOptionOrScript() throws IOException {
    var parsers = Pattern.compile("RelayCli");
    var literal = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      var sources = files.filter(Files::isRegularFile).toList();
      assertThat(sources).isNotEmpty();
      for (Path source : sources) {
        if (!parsers.matcher(source.toString()).find()) {
          String joined = Files.readString(source).replaceAll("\"\\s+\\+ \"", "");
          assertThat(literal.matcher(joined).results())
              .as(source.toString())
              .map(match -> match.group().replaceAll("delayline [a-z][a-z -]*", ""))
              .map(text -> text.replaceAll("kafka-[a-z-]+\\.sh [^.]*", "")) // names its own program
              .noneMatch(Pattern.compile("--(?!config)[a-z]{3}|\\bops/[a-z]").asPredicate());
        }
      }
    }
  }
}
