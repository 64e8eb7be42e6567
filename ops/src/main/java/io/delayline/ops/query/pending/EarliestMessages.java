package io.delayline.ops.query.pending;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sorts the messages of a page. Those that exceed a memory limit wait as sorted runs in a temporary
 * file, which only its owner can read, and which has no name on Linux and macOS.
 */
final class EarliestMessages implements MessageSink, AutoCloseable {

  private static final BundleCodec CODEC = new BundleCodec();

  /** The file has the lengths of a position and its message, and then both. */
  private static final int LENGTHS = 2 * Integer.BYTES;

  private record Entry(PendingCursor position, Supplier<DelayedMessage> message) {}

  /** The earliest entry of a run that was not passed on yet, and the later ones. */
  private record Run(Entry first, Iterator<Entry> rest) {}

  private final int limit;
  private final long maxBytes;
  private final PageEnd pageEnd;
  private final List<Entry> inMemory = new ArrayList<>();
  private final PriorityQueue<Run> runs =
      new PriorityQueue<>(Comparator.comparing(run -> run.first().position()));
  private long bytes;
  private @Nullable FileChannel file;

  EarliestMessages(int limit, long maxBytes) {
    this.limit = limit;
    this.maxBytes = maxBytes;
    this.pageEnd = new PageEnd(limit + 1L);
  }

  @Override
  public boolean wants(PendingCursor position) {
    return !pageEnd.isBefore(position);
  }

  @Override
  public synchronized void accept(PendingCursor position, DelayedMessage message) {
    if (!wants(position)) {
      return;
    }
    pageEnd.add(position);
    inMemory.add(new Entry(position, () -> message));
    bytes += message.source().footprint();
    if (bytes > maxBytes) {
      try {
        addRun(write(sortedFromMemory()));
      } catch (IOException e) {
        throw new UncheckedIOException("Writing a temporary file failed. Lower --limit.", e);
      }
    }
  }

  private List<Entry> sortedFromMemory() {
    List<Entry> sorted =
        inMemory.stream()
            .filter(entry -> wants(entry.position()))
            .sorted(Comparator.comparing(Entry::position))
            .toList();
    inMemory.clear();
    bytes = 0;
    return sorted;
  }

  private void addRun(Iterator<Entry> entries) {
    if (entries.hasNext()) {
      runs.add(new Run(entries.next(), entries));
    }
  }

  private Iterator<Entry> write(List<Entry> entries) throws IOException {
    if (file == null) {
      file =
          FileChannel.open(
              Files.createTempFile("delayline", null),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
    }
    long start = file.size();
    var out =
        new DataOutputStream(
            new BufferedOutputStream(Channels.newOutputStream(file.position(start))));
    for (Entry entry : entries) {
      byte[] position = entry.position().toString().getBytes(StandardCharsets.UTF_8);
      byte[] message = CODEC.encodeSlice(List.of(entry.message().get()));
      out.writeInt(position.length);
      out.writeInt(message.length);
      out.write(position);
      out.write(message);
    }
    out.flush();
    return new StoredRun(start, file.size());
  }

  /** Reads the positions of a run. A message is read only when it is passed on. */
  private final class StoredRun implements Iterator<Entry> {
    private final long end;
    private long offset;

    StoredRun(long start, long end) {
      this.offset = start;
      this.end = end;
    }

    @Override
    public boolean hasNext() {
      return offset < end;
    }

    @Override
    public Entry next() {
      var lengths = ByteBuffer.wrap(read(offset, LENGTHS));
      byte[] position = read(offset + LENGTHS, lengths.getInt());
      long messageOffset = offset + LENGTHS + position.length;
      int messageLength = lengths.getInt();
      offset = messageOffset + messageLength;
      return new Entry(
          PendingCursor.parse(new String(position, StandardCharsets.UTF_8)),
          () -> decode(read(messageOffset, messageLength)));
    }
  }

  private byte[] read(long offset, int length) {
    var buffer = ByteBuffer.allocate(length);
    try {
      while (buffer.hasRemaining()) {
        if (Objects.requireNonNull(file).read(buffer, offset + buffer.position()) < 0) {
          throw new EOFException();
        }
      }
      return buffer.array();
    } catch (IOException e) {
      throw new UncheckedIOException("Reading a temporary file failed.", e);
    }
  }

  private static DelayedMessage decode(byte[] message) {
    try {
      return CODEC.decodeSlice(message).getFirst();
    } catch (UnreadableBundleException e) {
      throw new IllegalStateException("A temporary file is corrupt.", e);
    }
  }

  /**
   * Passes on the messages of the page that precede a position, in order.
   *
   * @return the position of the first message that may follow
   */
  synchronized PendingCursor drain(PendingCursor end, Consumer<DelayedMessage> visitor) {
    addRun(sortedFromMemory().iterator());
    for (int count = 0; !runs.isEmpty(); count++) {
      Run run = runs.remove();
      if (count == limit || !run.first().position().isBefore(end)) {
        return SearchRange.min(end, run.first().position());
      }
      visitor.accept(run.first().message().get());
      addRun(run.rest());
    }
    return end;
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
