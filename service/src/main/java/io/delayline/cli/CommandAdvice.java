package io.delayline.cli;

import java.util.regex.Pattern;

/**
 * Adapts the commands that a text recommends to the place where it is shown.
 *
 * <p>Shared code cannot know whether its message will appear in a command, the console or a log. It
 * therefore names only complete {@code delayline} commands, never a bare option.
 */
public final class CommandAdvice {
  private static final Pattern JAR_COMMAND =
      Pattern.compile(
          "\\bdelayline (?:(setup|check|shards)|run --(help))\\b(?! --accept-change| --aws)");

  private CommandAdvice() {}

  /** Names the jar's flags, because its user may not have the {@code delayline} command. */
  public static String forJar(String text) {
    return JAR_COMMAND.matcher(text).replaceAll("java -jar delayline.jar --$1$2");
  }
}
