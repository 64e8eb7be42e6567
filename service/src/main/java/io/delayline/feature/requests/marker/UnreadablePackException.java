package io.delayline.feature.requests.marker;

import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;

/** A pack is corrupt, or a newer release wrote it. The messages that it might cancel must wait. */
public final class UnreadablePackException extends ServiceUnavailableException {
  private static final long serialVersionUID = 1L;

  UnreadablePackException(MarkerPack pack, String cause) {
    super(
        ("The pack of cancel markers with pk '%s' and sk %s cannot be read: %s. The messages that"
                + " it might cancel are held back. If a newer release wrote it, upgrade. Otherwise"
                + " restore the item from a backup, or delete it, which delivers those messages.")
            .formatted(pack.place().partitionKey(), PrintableText.quoted(pack.sortKey()), cause));
  }
}
