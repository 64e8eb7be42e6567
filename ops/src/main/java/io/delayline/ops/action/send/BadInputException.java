package io.delayline.ops.action.send;

import org.jspecify.annotations.Nullable;

/** The next record cannot be sent. The message gives the cause and the fix, but not the line. */
public sealed class BadInputException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  BadInputException(String message) {
    super(message);
  }

  BadInputException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /** No later record can be read either. */
  static final class UnreadableInputException extends BadInputException {
    private static final long serialVersionUID = 1L;

    UnreadableInputException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }
}
