package io.delayline;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the packages and class names of the main sources of all modules. */
class SourceLayoutTest {
  private record SourceFile(String module, String packagePath, String name) {}

  @Test
  void noPackageIsSplitAcrossModules() throws IOException {
    Map<String, Set<String>> modulesByPackage =
        mainSources().stream()
            .collect(groupingBy(SourceFile::packagePath, mapping(SourceFile::module, toSet())));

    assertThat(modulesByPackage.entrySet())
        .filteredOn(each -> each.getValue().size() > 1)
        .isEmpty();
  }

  @Test
  void noTwoClassesHaveTheSameName() throws IOException {
    assertThat(mainSources().stream().map(SourceFile::name))
        .filteredOn(name -> !name.endsWith("-info.java"))
        .doesNotHaveDuplicates();
  }

  private static List<SourceFile> mainSources() throws IOException {
    List<SourceFile> sources = new ArrayList<>();
    try (Stream<Path> modules = Files.list(Path.of(".."))) {
      for (Path module : modules.toList()) {
        sources.addAll(mainSourcesOf(module));
      }
    }
    assertThat(sources).extracting(SourceFile::module).contains("service", "ops", "testkit");
    return sources;
  }

  private static List<SourceFile> mainSourcesOf(Path module) throws IOException {
    Path root = module.resolve("src/main/java");
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .map(root::relativize)
          .map(file ->
              new SourceFile(
                  module.getFileName().toString(),
                  String.valueOf(file.getParent()),
                  file.getFileName().toString()))
          .toList();
    }
  }
}
