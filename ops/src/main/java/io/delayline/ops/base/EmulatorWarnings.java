package io.delayline.ops.base;

import java.util.regex.Pattern;

/**
 * Recognizes the relay's warnings about features that the local emulators lack: a queue's size
 * limit, table TTL and bucket lifecycle rules. A user of a local environment cannot act on them.
 */
public final class EmulatorWarnings {
  private static final Pattern MISSING_FEATURE =
      Pattern.compile("MaximumMessageSize|enable its TTL|Add a lifecycle rule");

  private EmulatorWarnings() {}

  public static boolean matches(String warning) {
    return MISSING_FEATURE.matcher(warning).find();
  }
}
