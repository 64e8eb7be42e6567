package io.delayline.ops.action.send;

import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Asks a send to stop, and keeps the JVM alive until the send has said how far it got. */
public final class StopSignal implements AutoCloseable {
  /** Longer than the producer can block and then wait for Kafka's answers. */
  private static final Duration MAX_REPORT_TIME = Duration.ofSeconds(45);

  /**
   * Ctrl-C also kills the writer of a pipe, possibly within a line. The end of the input can then
   * arrive just before the signal.
   */
  private static final Duration SIGNAL_DELAY = Duration.ofMillis(200);

  private final CountDownLatch raised = new CountDownLatch(1);
  private final CountDownLatch reported = new CountDownLatch(1);
  private volatile Closeable input = () -> {};

  /** Makes Ctrl-C and SIGTERM raise the signal. They then wait for {@link #close}. */
  public void install() {
    Runnable stop =
        () -> {
          raise();
          await(reported, MAX_REPORT_TIME);
        };
    Runtime.getRuntime().addShutdownHook(new Thread(stop, "stop-signal"));
  }

  /**
   * Returns a stream that fails, instead of ending, once the signal is raised.
   *
   * @param in closing it must end a blocked read
   */
  public InputStream guard(InputStream in, boolean isPipe) {
    input = in;
    return new FilterInputStream(in) {
      @Override
      public int read(byte[] buffer, int offset, int length) throws IOException {
        int count = super.read(buffer, offset, length);
        if (count < 0 && isRaisedWithin(isPipe ? SIGNAL_DELAY : Duration.ZERO)) {
          throw new IOException("interrupted");
        }
        return count;
      }
    };
  }

  void raise() {
    raised.countDown();
    closeInput();
  }

  private void closeInput() {
    try {
      input.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean isRaisedWithin(Duration time) {
    return await(raised, time);
  }

  private static boolean await(CountDownLatch latch, Duration time) {
    try {
      return latch.await(time.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  @Override
  public void close() {
    reported.countDown();
    closeInput();
  }
}
