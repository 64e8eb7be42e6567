package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaProblems;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;

/** Recognizes and words the exceptions of Kafka's clients, such as those of a producer. */
public final class KafkaFailures {
  private KafkaFailures() {}

  public static boolean includes(Throwable failure) {
    return failure instanceof KafkaException;
  }

  /** Returns the message of any failure, given the text that describes it without Kafka. */
  public static String explain(Throwable failure, String text) {
    return KafkaProblems.explain(failure)
        .orElseGet(() ->
            switch (failure) {
              case TimeoutException _ ->
                  "Kafka request timed out. Check the brokers and retry: " + text;
              case KafkaException _ -> "Kafka request failed: " + text;
              default -> text;
            });
  }
}
