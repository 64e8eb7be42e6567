package io.delayline.loadtest.result;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads and writes a {@link LoadTestResults} as JSON. */
public final class ResultsFile {
  /** Ignores unknown fields, so that a run can be compared with one of another release. */
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(SerializationFeature.INDENT_OUTPUT)
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .build();

  private ResultsFile() {}

  /** Writes the file, creating its parent directories. */
  public static void write(LoadTestResults measurement, Path file) {
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      JSON.writeValue(file.toFile(), measurement);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot write " + file, e);
    }
  }

  /**
   * Reads a result file.
   *
   * @throws UncheckedIOException if the file is missing or malformed
   */
  public static LoadTestResults read(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new UncheckedIOException(
          "File not found: " + file, new NoSuchFileException(file.toString()));
    }
    try {
      return JSON.readValue(file.toFile(), LoadTestResults.class);
    } catch (IOException e) {
      throw new UncheckedIOException(file + " is not a result file of loadtest/run", e);
    }
  }
}
