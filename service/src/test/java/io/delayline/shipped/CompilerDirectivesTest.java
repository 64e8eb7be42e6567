package io.delayline.shipped;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The JVM silently ignores a directive whose class has moved, and a new replica is then slower. */
class CompilerDirectivesTest {
  private static final List<String> FILES = new ArrayList<>();

  @BeforeAll
  static void listFilesOfJdkRelayAndLibraries() throws IOException {
    addFilesIn(Path.of(URI.create("jrt:/java.base")));
    for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      if (entry.endsWith(".jar")) {
        try (var jar = new ZipFile(entry)) {
          jar.stream().forEach(file -> FILES.add(file.getName()));
        }
      } else if (Path.of(entry).endsWith("classes")) {
        addFilesIn(Path.of(entry));
      }
    }
  }

  private static void addFilesIn(Path root) throws IOException {
    try (Stream<Path> files = Files.walk(root)) {
      files.forEach(file -> FILES.add(root.relativize(file).toString()));
    }
  }

  static Stream<String> patterns() throws IOException {
    JsonNode directives =
        JsonMapper.builder()
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES)
            .build()
            .readTree(Files.readString(Path.of("image/compiler.json")));
    return Stream.of("match", "inline")
        .flatMap(key -> directives.findValues(key).stream())
        .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
        .map(pattern -> pattern.asText().replaceFirst("^[+-]", ""))
        .distinct();
  }

  @ParameterizedTest
  @MethodSource("patterns")
  void patternMatchesAClass(String pattern) throws ClassNotFoundException {
    String type = pattern.substring(0, pattern.indexOf('.'));
    String method = pattern.substring(type.length() + 1);
    String prefix = type.endsWith("*") ? type.replace("*", "") : type + ".";

    assertThat(FILES.stream().anyMatch(file -> file.startsWith(prefix) && file.endsWith(".class")))
        .withFailMessage("No class matches %s. Correct it in service/image/compiler.json.", pattern)
        .isTrue();
    if (!method.equals("*")) {
      assertThat(Class.forName(type.replace('/', '.')).getDeclaredMethods())
          .extracting(Method::getName)
          .contains(method);
    }
  }
}
