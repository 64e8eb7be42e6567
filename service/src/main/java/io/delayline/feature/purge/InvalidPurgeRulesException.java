package io.delayline.feature.purge;

import io.delayline.model.ServiceUnavailableException;

/** The stored purge rules are malformed or of a newer format. The message names the fix. */
public final class InvalidPurgeRulesException extends ServiceUnavailableException {
  private static final long serialVersionUID = 1L;

  public InvalidPurgeRulesException(String message) {
    super(message);
  }
}
