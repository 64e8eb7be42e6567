package io.delayline.ops.base;

import org.jspecify.annotations.Nullable;

/** The next line cannot be used. The message gives the cause and the fix, but not the line. */
public sealed class BadInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public BadInputException(String message) {
    super(message);
  }

  public BadInputException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** No later line can be read either. */
  public static final class UnreadableInputException extends BadInputException {
    private static final long serialVersionUID = 1L;

    public UnreadableInputException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
