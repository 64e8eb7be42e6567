package io.delayline.feature.journal;

import java.util.Map;

/** The port to the attributes of the installation's queues. */
public interface QueueSettingsReader {
  /**
   * Returns the attributes that can be set, by their names in SQS.
   *
   * @param queue a name or URL, as it is configured
   * @throws io.delayline.model.ServiceUnavailableException if the call fails
   */
  Map<String, String> read(String queue);
}
