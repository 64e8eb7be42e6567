package io.delayline.sim.used;

import java.util.List;

/** How an answer differs from the truth. Each note of an answer is a disagreement of its own. */
record Disagreement(Answer answer, List<String> missing, List<String> surplus) {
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
