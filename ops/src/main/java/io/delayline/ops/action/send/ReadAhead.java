package io.delayline.ops.action.send;

import io.delayline.ops.base.BadInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Reads records on a thread of its own, so that the caller can take many at once without waiting
 * for an idle pipe.
 */
final class ReadAhead {
  private static final int MAX_KIB = 16 << 10;

  /** What {@link RecordSource#next} has returned or thrown. The last line has neither. */
  record Line(long number, @Nullable OutgoingRecord record, @Nullable RuntimeException error) {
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

  /** Waits for a line, and returns it with those that are ready too. */
  List<Line> take(int max) {
    List<Line> batch = new ArrayList<>();
    try {
      batch.add(lines.take());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new BadInputException.UnreadableInputException("The command was interrupted.", e);
    }
    lines.drainTo(batch, max - 1);
    room.release(batch.stream().mapToInt(Line::kib).sum());
    return batch;
  }
}
