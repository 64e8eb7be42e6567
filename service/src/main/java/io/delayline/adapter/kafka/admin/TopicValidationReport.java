package io.delayline.adapter.kafka.admin;

import io.delayline.feature.installation.TopicFault;
import java.util.List;

/**
 * The findings of {@link TopicValidator}.
 *
 * @param found one line for each existing topic
 * @param warnings risks that never prevent start-up
 * @param faults errors that can prevent start-up
 */
public record TopicValidationReport(
    List<String> found, List<String> warnings, List<TopicFault> faults) {
  public TopicValidationReport {
    found = List.copyOf(found);
    warnings = List.copyOf(warnings);
    faults = List.copyOf(faults);
  }
}
