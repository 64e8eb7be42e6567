package io.delayline.model;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Names the step that is missing when a control header is added. */
class HeaderTableTest {
  @Test
  void everyControlHeaderHasARow() throws IllegalAccessException {
    assertThat(constants().values().stream().filter(name -> !HeaderNames.STORED.contains(name)))
        .as("Add a row for these headers to the table in HeaderNames")
        .isEmpty();
  }

  @Test
  void onlyTheHeadersOfTheFirstTwoReleasesHaveLookAlikes() {
    List<String> released =
        Stream.of("interface/java-HeaderNames.txt", "0.2.0/interface/java-HeaderNames.txt")
            .flatMap(fixture -> Released.lines(fixture).stream())
            .filter(line -> line.matches(".* = delay-.+"))
            .map(line -> line.substring(line.lastIndexOf(' ') + 1))
            .toList();

    assertThat(HeaderNames.STORED.stream().filter(HeaderProperty.LOOK_ALIKES::appliesTo))
        .as("Leave LOOK_ALIKES as released: it decides which headers are the user's own")
        .containsExactlyInAnyOrderElementsOf(released);
  }

  @Test
  void everyHeaderThatAffectsTheTimesOfASeriesIsPartOfItsSchedule() {
    assertThat(HeaderNames.STORED)
        .filteredOn(name ->
            HeaderProperty.SERIES_ONLY.appliesTo(name) || HeaderProperty.OFFSET.appliesTo(name))
        .as(
            "Add SCHEDULE to the row, or resending an occurrence's dead letter applies the header"
                + " again")
        .allMatch(HeaderProperty.SCHEDULE::appliesTo);
  }

  @Test
  void theRelayReadsEveryHeaderThatItAccepts() throws IOException, IllegalAccessException {
    Map<String, String> unread = constants();
    Pattern reference = Pattern.compile("HeaderNames\\.(\\w+)");
    try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        reference.matcher(Files.readString(file)).results().forEach(m -> unread.remove(m.group(1)));
      }
    }

    assertThat(unread.values())
        .as("The relay would accept and ignore these headers. Read them, starting in RecordDecoder")
        .isEmpty();
  }

  @Test
  void theManualDescribesEveryHeaderThatProducersMaySet() throws IOException {
    Set<String> described =
        Pattern.compile("delay-[a-z-]+")
            .matcher(Files.readString(Path.of("../docs/developer/headers.md")))
            .results()
            .map(match -> match.group())
            .collect(Collectors.toSet());

    assertThat(
            HeaderNames.STORED.stream()
                .filter(
                    name -> !described.contains(name) && !HeaderProperty.INTERNAL.appliesTo(name)))
        .as("Describe these headers in docs/developer/headers.md")
        .isEmpty();
  }

  /** Returns the name of each control header by the name of its constant. */
  private static Map<String, String> constants() throws IllegalAccessException {
    Map<String, String> constants = new HashMap<>();
    for (Field field : HeaderNames.class.getFields()) {
      if (field.get(null) instanceof String name && name.matches("delay-.+")) {
        constants.put(field.getName(), name);
      }
    }
    assertThat(constants).isNotEmpty();
    return constants;
  }
}
