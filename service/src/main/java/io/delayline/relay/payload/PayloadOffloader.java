package io.delayline.relay.payload;

import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import java.util.List;
import java.util.Optional;

/** Keeps large payloads outside the table, so that their only chunk holds a reference. */
public interface PayloadOffloader {
  /** Keeps all payloads in the table. */
  PayloadOffloader NONE =
      new PayloadOffloader() {
        @Override
        public Optional<Bundle> store(DelayedMessage message, int encodedBytes) {
          return Optional.empty();
        }

        @Override
        public List<DelayedMessage> load(Bundle reference) throws NewerBundleVersionException {
          throw new NewerBundleVersionException(reference.version());
        }
      };

  /** Stores a message and returns its reference; empty if the table must hold the payload. */
  Optional<Bundle> store(DelayedMessage message, int encodedBytes);

  /**
   * Loads what {@link #store} stored.
   *
   * @throws UnreadableBundleException if the payload is missing or corrupt
   * @throws io.delayline.model.ServiceUnavailableException if the read can be retried
   */
  List<DelayedMessage> load(Bundle reference)
      throws UnreadableBundleException, NewerBundleVersionException;
}
