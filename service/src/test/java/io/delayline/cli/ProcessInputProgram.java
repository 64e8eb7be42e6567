package io.delayline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;

/** Prints its arguments, a variable and the file in its first argument, or else the refusal. */
final class ProcessInputProgram {
  private ProcessInputProgram() {}

  public static void main(String[] decoded) throws IOException {
    String text;
    try {
      String[] arguments = ProcessInput.arguments(decoded);
      text =
          String.join(
              "|",
              String.join("|", arguments),
              ProcessInput.environment().getOrDefault("DELAYLINE_X", ""),
              Files.readString(ProcessInput.path(arguments[0])));
    } catch (ConfigurationException e) {
      text = String.valueOf(e.getMessage());
    }
    System.out.writeBytes(text.getBytes(UTF_8));
    System.out.flush();
  }
}
