package io.delayline.ops.base.terminal;

import io.delayline.runtime.ConfigurationException;

/** Buffers a long result, and fails if it cannot be written, which {@code System.out} hides. */
public final class StandardOutput implements AutoCloseable {

  private static final int BUFFER_CHARS = 1 << 16;

  private final StringBuilder buffer = new StringBuilder();

  public void print(String text) {
    buffer.append(text);
    if (buffer.length() >= BUFFER_CHARS) {
      flush();
    }
  }

  public void println(String line) {
    print(line);
    print(System.lineSeparator());
  }

  private void flush() {
    System.out.append(buffer);
    buffer.setLength(0);
    if (System.out.checkError()) {
      throw new ConfigurationException(
          "The output is incomplete, because its disk is full or its reader has stopped.");
    }
  }

  @Override
  public void close() {
    flush();
  }
}
