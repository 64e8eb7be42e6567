package io.delayline.sim.harness.oracle;

import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The targets that each delay topic may write to. It does not use the relay's parser.
 *
 * @param setting the value of {@code DELAYLINE_TOPIC_TARGETS}, or empty
 */
public record PermittedTargets(String setting) {

  boolean hasLists() {
    return !setting.isEmpty();
  }

  boolean allows(String delayTopic, String target) {
    return !hasLists()
        || Stream.of(setting.split("; *"))
            .filter(list -> list.startsWith(delayTopic + "="))
            .flatMap(list -> Stream.of(list.substring(delayTopic.length() + 1).split(",")))
            .anyMatch(glob -> target.matches(Pattern.quote(glob).replace("*", "\\E.*\\Q")));
  }
}
