package io.delayline.ops.fact.id;

import io.delayline.model.CallRefusedException;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.source.Cluster;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The mistakes in a target and an id that would explain why a command has found nothing. */
public final class TypingMistakes {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private TypingMistakes() {}

  /** Returns a sentence for each. It asks the brokers for the topic, and ignores a failure. */
  public static List<String> in(Cluster cluster, String topic, String id) {
    boolean isMissing;
    try {
      isMissing = isMissing(cluster, topic);
    } catch (ConfigurationException | ServiceUnavailableException _) {
      isMissing = false;
    }
    return in(topic, id, isMissing);
  }

  public static List<String> in(String topic, String id, boolean isTopicMissing) {
    List<String> mistakes = new ArrayList<>();
    if (hasOuterSpace(topic)) {
      mistakes.add(
          "The topic %s starts or ends with a space. Try again without it."
              .formatted(PrintableText.quoted(topic)));
    } else if (isTopicMissing) {
      mistakes.add("Topic " + topic + " does not exist.");
    }
    if (hasOuterSpace(id)) {
      mistakes.add(
          "The id %s starts or ends with a space, which counts as part of it. Try again without it."
              .formatted(PrintableText.quoted(id)));
    }
    return mistakes;
  }

  /**
   * Returns false if the caller may not describe the topic. Unlike a scan, it fails within seconds
   * if Kafka is unreachable.
   */
  public static boolean isMissing(Cluster cluster, String topic) {
    try {
      return cluster.withTimeout(TIMEOUT).partitionCount(topic).isEmpty();
    } catch (CallRefusedException _) {
      return false;
    }
  }

  /** Includes the no-break spaces, which a text copied from a web page can have. */
  private static boolean hasOuterSpace(String text) {
    return text.matches("(?s)[\\s\\p{Z}].*|.*[\\s\\p{Z}]");
  }
}
