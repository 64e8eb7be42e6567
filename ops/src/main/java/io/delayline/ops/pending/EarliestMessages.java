package io.delayline.ops.pending;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the messages with the earliest positions. Those that exceed a memory limit wait in a
 * temporary file, which only its owner can read, and which has no name on Linux and macOS.
 */
final class EarliestMessages implements MessageSink, AutoCloseable {

  private static final BundleCodec CODEC = new BundleCodec();

  /**
   * A kept message.
   *
   * @param message null if it is in the file, in {@code length} bytes from {@code offset}
   */
  private record Entry(
      PendingCursor position, @Nullable DelayedMessage message, long offset, int length) {}

  private final int capacity;
  private final PriorityQueue<Entry> latestFirst =
      new PriorityQueue<>(Comparator.comparing(Entry::position).reversed());
  private long freeBytes;
  private @Nullable FileChannel file;

  /** The latest position, once the capacity is reached. */
  private volatile @Nullable PendingCursor bound;

  EarliestMessages(int capacity, long maxBytes) {
    this.capacity = capacity;
    this.freeBytes = maxBytes;
  }

  @Override
  public boolean wants(PendingCursor position) {
    PendingCursor latest = bound;
    return latest == null || position.isBefore(latest);
  }

  @Override
  public synchronized void accept(PendingCursor position, DelayedMessage message) {
    if (!wants(position)) {
      return;
    }
    if (latestFirst.size() == capacity) {
      DelayedMessage dropped = latestFirst.remove().message();
      freeBytes += dropped == null ? 0 : dropped.source().footprint();
    }
    if (message.source().footprint() <= freeBytes) {
      freeBytes -= message.source().footprint();
      latestFirst.add(new Entry(position, message, 0, 0));
    } else {
      latestFirst.add(write(position, CODEC.encodeSlice(List.of(message))));
    }
    bound = latestFirst.size() == capacity ? latestFirst.element().position() : null;
  }

  private Entry write(PendingCursor position, byte[] bytes) {
    try {
      if (file == null) {
        file =
            FileChannel.open(
                Files.createTempFile("delayline", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
      }
      var entry = new Entry(position, null, file.position(), bytes.length);
      Channels.newOutputStream(file).write(bytes);
      return entry;
    } catch (IOException e) {
      throw new UncheckedIOException("Writing a temporary file failed. Lower --limit.", e);
    }
  }

  /**
   * Passes on the messages before a position in order, except for one that has filled the capacity.
   *
   * @return the position of the first message that may follow
   */
  synchronized PendingCursor drain(PendingCursor end, Consumer<DelayedMessage> visitor) {
    PendingCursor next = SearchRange.min(end, Objects.requireNonNullElse(bound, end));
    latestFirst.stream()
        .filter(entry -> entry.position().isBefore(next))
        .sorted(Comparator.comparing(Entry::position))
        .forEachOrdered(
            entry -> visitor.accept(entry.message() == null ? read(entry) : entry.message()));
    return next;
  }

  private DelayedMessage read(Entry entry) {
    try {
      var in = Channels.newInputStream(Objects.requireNonNull(file).position(entry.offset()));
      return CODEC.decodeSlice(in.readNBytes(entry.length())).getFirst();
    } catch (IOException | UnreadableBundleException e) {
      throw new IllegalStateException("Reading a temporary file failed.", e);
    }
  }

  @Override
  public synchronized void close() {
    try {
      if (file != null) {
        file.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
