package io.delayline.ops.cli;

import java.io.Console;
import org.jspecify.annotations.Nullable;

/** Asks the operator before a change. */
final class Confirmation {
  private Confirmation() {}

  /**
   * Returns whether the answer is yes.
   *
   * @param advice how to run the command without a terminal
   */
  static boolean ask(String question, String advice) {
    String answer = requireTerminal(advice).readLine("%s [y/N] ", question);
    return answer != null && answer.strip().equalsIgnoreCase("y");
  }

  /** Lets a command fail before long work that would end in a question. */
  @SuppressWarnings("SystemConsoleNull") // null on a JVM without jdk.internal.le
  static Console requireTerminal(String advice) {
    @Nullable Console console = System.console();
    if (console == null || !console.isTerminal()) {
      throw new IllegalArgumentException("Cannot confirm without a terminal. " + advice);
    }
    return console;
  }
}
