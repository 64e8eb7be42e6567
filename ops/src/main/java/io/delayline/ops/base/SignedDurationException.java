package io.delayline.ops.base;

import java.util.List;

/** Refuses a duration such as {@code +2h}, which can count from now or from a due time. */
public final class SignedDurationException extends IllegalArgumentException {
  /** A valid time argument, and words such as "2h from now". */
  public record Suggestion(String text, String meaning) {}

  private final List<Suggestion> suggestions;

  SignedDurationException(String message, List<Suggestion> suggestions) {
    super(message);
    this.suggestions = List.copyOf(suggestions);
  }

  public List<Suggestion> suggestions() {
    return suggestions;
  }
}
