package io.delayline.config;

import io.delayline.GeneratedDocs;
import io.delayline.model.DurationFormat;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ConfigurationPageTest {
  @Test
  void pageMatchesTheSettings() throws IOException {
    StringBuilder page =
        new StringBuilder("A duration is written " + escape(DurationFormat.FORMS) + ".\n");
    for (ConfigKeys.HelpSection section : ConfigKeys.SECTIONS) {
      page.append("\n## ").append(section.title());
      page.append("\n\n| Setting | Default | Description |\n|---|---|---|\n");
      section.keys().forEach(key -> page.append(row(key)).append('\n'));
    }
    GeneratedDocs.assertCurrent("operator/configuration.md", page.toString());
  }

  private static String row(ConfigKey<?> key) {
    boolean literal = key.type().parser().apply(key.defaultText()).isPresent();
    return "| `%s` | %s | %s |"
        .formatted(
            key.variable(),
            literal ? "`" + key.defaultText() + "`" : escape(key.defaultText()),
            escape(key.description()));
  }

  private static String escape(String text) {
    return text.replaceAll("[<*|]|(?<![A-Z])_", "\\\\$0");
  }
}
