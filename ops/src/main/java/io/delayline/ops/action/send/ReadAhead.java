package io.delayline.ops.action.send;

import io.delayline.ops.base.BadInputException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads records on a thread of its own, so that the caller can take many at once without waiting
 * for an idle pipe.
 */
final class ReadAhead {
  private static final int MAX_KIB = 16 << 10;
  private static final Duration FILL_TIME = Duration.ofSeconds(1);

  /** What {@link RecordSource#next} has returned or thrown. The last line has neither. */
  record Line(long number, @Nullable OutgoingRecord record, @Nullable RuntimeException error) {
    private boolean hasId() {
      return record != null && record.indexKey().isPresent();
    }

    private int kib() {
      return record == null ? 1 : (int) Math.min(MAX_KIB, 1 + record.size() / 1_024);
    }
  }

  private final BlockingQueue<Line> lines = new LinkedBlockingQueue<>();
  private final Semaphore room = new Semaphore(MAX_KIB);

  private ReadAhead() {}

  /**
   * @param passesBadLines whether to go on after a line that is bad but readable
   */
  static ReadAhead start(RecordSource source, boolean passesBadLines) {
    var ahead = new ReadAhead();
    Thread.ofPlatform().daemon().name("input").start(() -> ahead.read(source, passesBadLines));
    return ahead;
  }

  private void read(RecordSource source, boolean passesBadLines) {
    for (boolean more = true; more; ) {
      Line line;
      try {
        OutgoingRecord record = source.next().orElse(null);
        line = new Line(source.line(), record, null);
        more = record != null;
      } catch (RuntimeException e) {
        line = new Line(source.line(), null, e);
        more =
            passesBadLines
                && e instanceof BadInputException
                && !(e instanceof BadInputException.UnreadableInputException);
      } catch (OutOfMemoryError e) { // The caller would otherwise wait forever.
        var error =
            new BadInputException.UnreadableInputException(
                "The line does not fit into the heap. Raise -Xmx in JAVA_OPTS.", e);
        line = new Line(source.line(), null, error);
        more = false;
      }
      room.acquireUninterruptibly(line.kib());
      lines.add(line);
    }
  }

  /**
   * Waits for a line, and returns it with those that are ready too.
   *
   * @param fills whether to wait briefly for more, if that line has an id
   */
  List<Line> take(int max, boolean fills) {
    List<Line> batch = new ArrayList<>();
    try {
      Line line = lines.take();
      long deadline = System.nanoTime() + (fills && line.hasId() ? FILL_TIME.toNanos() : 0);
      for (int kib = 0; line != null; ) {
        batch.add(line);
        kib += line.kib();
        room.release(line.kib());
        long wait = line.record() == null ? 0 : deadline - System.nanoTime();
        line = batch.size() < max && kib < MAX_KIB ? lines.poll(wait, TimeUnit.NANOSECONDS) : null;
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BadInputException.UnreadableInputException("The command was interrupted.", e);
    }
    return batch;
  }
}
