package io.delayline.compat;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the fixtures that the released versions wrote. Each line of a fixture is one entry. */
public final class Released {
  /** Whether to write the newest release's fixtures. Set it only when running that release. */
  private static final boolean RECORDING = Boolean.getBoolean("released.record");

  /** The directory of each release, oldest first. It holds only what that release added. */
  private static final List<String> RELEASES =
      List.of("", "0.2.0/", "0.3.0/", "0.4.0/", "0.5.0/", "0.6.0/", "0.7.0/", "0.8.0/", "0.9.0/");

  /** The checkout under test. Tests run in the directory of their module. */
  public static final Path REPOSITORY = Path.of("..").toAbsolutePath().normalize();

  private static final Path DIRECTORY = REPOSITORY.resolve("service/src/test/resources/released");

  private Released() {}

  /** Returns the lines of a fixture, without comments and blank lines. */
  public static List<String> lines(String fixture) {
    try {
      List<String> lines =
          Files.readAllLines(DIRECTORY.resolve(fixture)).stream()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .toList();
      assertThat(lines).as("entries of released/%s", fixture).isNotEmpty();
      return lines;
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read the fixture released/" + fixture, e);
    }
  }

  /** Returns the lines that a table or an interface list has in any release. */
  public static List<String> linesOfAllReleases(String fixture) {
    List<String> lines = linesOf(RELEASES, fixture);
    assertThat(lines).as("entries of %s in any release", fixture).isNotEmpty();
    return lines;
  }

  private static List<String> linesOf(List<String> releases, String fixture) {
    return releases.stream()
        .map(release -> release + fixture)
        .filter(path -> Files.exists(DIRECTORY.resolve(path)))
        .flatMap(path -> lines(path).stream())
        .toList();
  }

  /** Returns a table's rows in all releases. Cells are separated by {@code |}. */
  public static Stream<List<String>> rows(String fixture) {
    return linesOfAllReleases(fixture).stream()
        .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList());
  }

  /** Asserts that the code under test produced exactly the lines of a fixture. */
  public static void assertIdentical(String fixture, List<String> actual) {
    recordIfRequested(fixture, actual);
    assertThat(actual).as("released/%s", fixture).containsExactlyElementsOf(lines(fixture));
  }

  /**
   * Asserts that every entry of every release is still offered. Additions are allowed.
   *
   * @param withdrawn the entries that must be gone. Each has an upgrade step in the changelog.
   */
  public static void assertStillOffered(
      String fixture, Collection<String> actual, String... withdrawn) {
    Set<String> added = new TreeSet<>(actual);
    linesOf(RELEASES.subList(0, RELEASES.size() - 1), fixture).forEach(added::remove);
    recordIfRequested(RELEASES.getLast() + fixture, added);
    assertThat(linesOfAllReleases(fixture).stream().filter(line -> !actual.contains(line)))
        .as("released entries of %s that were removed or changed", fixture)
        .containsExactlyInAnyOrder(withdrawn);
  }

  /** Whether this run writes the fixture. Fixtures of older releases are never written. */
  public static boolean isRecording(String fixture) {
    return RECORDING && fixture.startsWith(RELEASES.getLast());
  }

  /** Writes a fixture of the newest release during a recording run, and does nothing otherwise. */
  public static void recordIfRequested(String fixture, Collection<String> actual) {
    if (!isRecording(fixture) || actual.isEmpty()) {
      return;
    }
    Path file = DIRECTORY.resolve(fixture);
    try {
      Files.createDirectories(file.getParent());
      Files.write(file, actual);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write the fixture " + file, e);
    }
  }
}
