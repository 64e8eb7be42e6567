package io.delayline.sim.used;

import io.delayline.sim.used.Answer.Question;
import java.util.List;

/** How an answer differs from the truth. Each note of an answer is a disagreement of its own. */
record Disagreement(Answer answer, List<String> missing, List<String> surplus) {
  /** Whether this is a note that begins with the text. */
  boolean isNote(Question question, String text) {
    return answer.question() == question
        && missing.isEmpty()
        && surplus.size() == 1
        && surplus.getFirst().startsWith(text);
  }

  /** For a question whose answer is a number. */
  boolean isOffBy(Question question, long excess) {
    return answer.question() == question
        && !missing.isEmpty()
        && Long.parseLong(surplus.getFirst()) - Long.parseLong(missing.getFirst()) == excess;
  }

  @Override
  public String toString() {
    List<PlannedMessage> subject = answer.subject();
    return "%s at %s about %s: lacks %s, and says %s"
        .formatted(
            answer.question(),
            answer.at(),
            subject.size() > 3 ? subject.size() + " messages" : subject,
            missing,
            surplus);
  }
}
