package io.delayline.ops.cli;

import io.delayline.model.PrintableText;
import io.delayline.ops.action.send.SendInput;
import io.delayline.ops.action.send.StopSignal;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The mutually exclusive options that set a record's value. */
final class RecordValueOptions {
  /** The producer's limit. */
  private static final int MAX_VALUE_BYTES = 64 << 20;

  @Option(
      names = "--value",
      paramLabel = "TEXT",
      description = "The value, as UTF-8. Default: a greeting.")
  private @Nullable String value;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Use the file's bytes as the value. With --lines or --jsonl, read its lines. - is"
              + " standard input.")
  private @Nullable Path file;

  @Option(names = "--tombstone", description = "The value is null.")
  private boolean tombstone;

  byte @Nullable [] bytes() throws IOException {
    if (tombstone) {
      return null;
    }
    if (file == null) {
      return (value == null ? "hello from delayline send" : value).getBytes(StandardCharsets.UTF_8);
    }
    try (InputStream in = namedFile().map(RecordValueOptions::open).orElse(System.in)) {
      byte[] bytes = in.readNBytes(MAX_VALUE_BYTES + 1);
      if (bytes.length > MAX_VALUE_BYTES) {
        throw new IllegalStateException(
            "The file is too large for one record. To send each line as a record, add --lines.");
      }
      return bytes;
    }
  }

  /** Returns the file, or else standard input, for --lines and --jsonl. The signal closes it. */
  SendInput.Bytes openLines(StopSignal stop) throws IOException {
    if (value != null || tombstone) {
      throw new IllegalArgumentException(
          "--lines and --jsonl read the values from the input. Remove --value or --tombstone.");
    }
    // Unlike System.in, a channel can be closed while a read waits.
    SeekableByteChannel channel =
        namedFile()
            .map(RecordValueOptions::channel)
            .orElseGet(() -> new FileInputStream(FileDescriptor.in).getChannel());
    boolean isFile = Files.isRegularFile(namedFile().orElse(Path.of("/dev/stdin")));
    InputStream in = stop.guard(Channels.newInputStream(channel), !isFile);
    long start = isFile ? channel.position() : 0;
    return new SendInput.Bytes(
        () -> {
          try {
            if (isFile) {
              channel.position(start);
            }
            return in;
          } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the input again.", e);
          }
        },
        isFile);
  }

  /** Returns the file, unless it stands for standard input. */
  Optional<Path> namedFile() {
    return Optional.ofNullable(file)
        .filter(path -> !List.of("-", "/dev/stdin").contains(path.toString()));
  }

  static InputStream open(Path file) {
    return Channels.newInputStream(channel(file));
  }

  private static SeekableByteChannel channel(Path file) {
    String name = PrintableText.sanitize(file.toString(), 1_000);
    try {
      if (Files.isDirectory(file)) {
        throw new IllegalStateException("'%s' is a directory. Name a file.".formatted(name));
      }
      return Files.newByteChannel(file);
    } catch (NoSuchFileException e) {
      throw new IllegalArgumentException("There is no file '" + name + "'. Correct the path.", e);
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot read '" + name + "'. Check its permissions.", e);
    }
  }
}
