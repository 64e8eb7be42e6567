package io.delayline.ops.cli;

import io.delayline.config.ConfigHelp;
import io.delayline.config.ConfigSources;
import io.delayline.model.PrintableText;
import io.delayline.ops.source.KafkaProperties;
import io.delayline.text.QuotedText;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Lists the settings with their sources, for display. Each source that is added overrides the
 * earlier ones. A value is shown only if its setting is known not to be a secret.
 */
public final class EffectiveSettings {
  private static final Pattern PUBLIC_AWS_VARIABLE =
      Pattern.compile("AWS_(REGION|DEFAULT_REGION|PROFILE|ENDPOINT_URL\\w*)");

  private final Map<String, String> defaults = ConfigHelp.defaults();
  private final Map<String, Setting> settings = new LinkedHashMap<>();

  /**
   * One setting.
   *
   * @param value null if it is hidden
   */
  public record Setting(String name, @Nullable String value, String source) {}

  public EffectiveSettings() {
    defaults.forEach((name, text) -> settings.put(name, new Setting(name, text, "default")));
  }

  public void addFile(Path file) {
    ConfigSources sources = ConfigSources.load(Optional.of(file), Map.of());
    add("file " + file, sources.settings());
    add("file " + file, sources.awsVariables());
  }

  /** Adds the {@code DELAYLINE_*} and {@code AWS_*} variables among these. */
  public void addVariables(String source, Map<String, String> variables) {
    add(source, ConfigSources.load(Optional.empty(), variables).settings());
    Map<String, String> aws = new TreeMap<>(variables);
    aws.keySet().removeIf(name -> !name.startsWith("AWS_"));
    add(source, aws);
  }

  public List<Setting> all() {
    return List.copyOf(settings.values());
  }

  private void add(String source, Map<String, String> values) {
    values.forEach(
        (name, value) -> settings.put(name, new Setting(name, shown(name, value), source)));
  }

  private @Nullable String shown(String name, String value) {
    if (defaults.containsKey(name) || ConfigHelp.isRetryPolicy(name)) {
      return PrintableText.withoutCredentials(QuotedText.unquote(value));
    }
    boolean isPublic =
        PUBLIC_AWS_VARIABLE.matcher(name).matches()
            || ConfigHelp.kafkaProperty(name).filter(KafkaProperties::isPublic).isPresent();
    return isPublic ? PrintableText.withoutCredentials(value) : null;
  }
}
