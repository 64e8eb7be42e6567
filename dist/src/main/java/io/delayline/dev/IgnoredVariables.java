package io.delayline.dev;

import static io.delayline.ops.base.EnvironmentDiscoveryFile.BOOTSTRAP_SERVERS;

import io.delayline.model.PrintableText;
import java.util.List;
import java.util.Map;

/** Explains which of the user's {@code DELAYLINE_} variables a local environment overrides. */
final class IgnoredVariables {
  private IgnoredVariables() {}

  /**
   * Returns one warning for each variable that does not reach the replicas.
   *
   * @param settings what the replicas get
   * @param existingCluster whether {@code --kafka} was given
   */
  static List<String> warnings(
      Map<String, String> environment, Map<String, String> settings, boolean existingCluster) {
    return environment.entrySet().stream()
        .filter(variable -> variable.getKey().startsWith("DELAYLINE_"))
        .filter(variable -> !variable.getValue().equals(settings.get(variable.getKey())))
        .sorted(Map.Entry.comparingByKey())
        .map(variable ->
            variable.getKey()
                + " is set, but ignored: "
                + reason(variable.getKey(), variable.getValue(), settings, existingCluster))
        .toList();
  }

  private static String reason(
      String name, String value, Map<String, String> settings, boolean existingCluster) {
    if (name.equals(BOOTSTRAP_SERVERS)) {
      return existingCluster
          ? "--kafka takes precedence."
          : "dev starts its own broker. To use yours, pass --kafka %s."
              .formatted(PrintableText.sanitize(value, 200));
    }
    String used = settings.get(name);
    if (used == null) {
      return "dev never calls AWS. For a local bucket, pass --s3.";
    }
    boolean scaled =
        TimingProfile.SCALED.settings().containsKey(name)
            && !TimingProfile.REAL.settings().containsKey(name);
    return "dev uses " + used + "." + (scaled ? " To use yours, pass --real-times." : "");
  }
}
