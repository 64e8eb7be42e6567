package io.delayline.ops.cli;

import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.source.Cluster;
import org.jspecify.annotations.Nullable;

/** Names a mistyped target topic, for which a command would otherwise just find nothing. */
final class TopicWarning {
  private TopicWarning() {}

  /**
   * @param topic null if the command selects all targets
   */
  static void printIfMistyped(Cluster cluster, @Nullable String topic) {
    if (topic != null) {
      TypingMistakes.in(cluster, topic, "")
          .forEach(mistake -> System.err.println("warning  " + TerminalText.line(mistake)));
    }
  }
}
