package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigSourcesTest {
  @TempDir Path folder;

  @Test
  void prefersVariablesAndIgnoresUnprefixedOnes() throws IOException {
    Path file = folder.resolve("delayline.properties");
    Files.writeString(file, "DELAYLINE_LEAD=3s\nDELAYLINE_TOPIC = later \nLEAD=1s\n");
    Map<String, String> environment =
        Map.of("DELAYLINE_LEAD", "4s", "DELAYLINE_GROUP_ID", "g", "PATH", "x");

    assertThat(ConfigSources.load(Optional.of(file), environment).settings())
        .isEqualTo(
            Map.of(
                "DELAYLINE_LEAD", "4s",
                "DELAYLINE_TOPIC", "later",
                "DELAYLINE_GROUP_ID", "g",
                "LEAD", "1s"));
    assertThat(ConfigSources.load(Optional.empty(), environment).settings())
        .isEqualTo(Map.of("DELAYLINE_LEAD", "4s", "DELAYLINE_GROUP_ID", "g"));
  }

  @Test
  void reportsWhyTheFileIsUnreadable() throws IOException {
    Path missing = folder.resolve("missing.properties");
    assertRefused(missing, "does not exist. Correct the path");
    assertRefused(missing.resolve("in.properties"), "does not exist. Correct the path");
    assertRefused(folder, "is a directory. Name a file of NAME=VALUE lines");

    Path binary = folder.resolve("binary.properties");
    Files.write(binary, new byte[] {'a', '=', -1, -2});
    assertRefused(binary, "is not valid UTF-8. Save it as UTF-8");
    Path broken = folder.resolve("broken.properties");
    Files.writeString(broken, "a=\\u12");
    assertRefused(
        broken,
        "has a \\u that is not followed by four hexadecimal digits. Write a backslash as \\\\");
    for (String json :
        new String[] {"\n{\n  \"DELAYLINE_LEAD\": \"3s\"\n}", "[ {\"name\": \"A\"}]"}) {
      assertRefused(
          Files.writeString(folder.resolve("settings.json"), json),
          "is JSON. Write one NAME=VALUE on each line, such as DELAYLINE_TOPIC=delay");
    }
    Path within = binary.resolve("in.properties");
    assertRefused(within, "cannot be read. Check the path");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\ufeffDELAYLINE_LEAD=3s\r\n",
        "export DELAYLINE_LEAD='3s'",
        "delayline_lead = \"3s\" # short",
        "delayline.lead: 3s # short",
        "DELAYLINE_LEAD=3s\n\\\n# continues an empty line",
        "# C:\\users\\\nDELAYLINE_LEAD 3\\\n  s"
      })
  void readsPropertiesShellAndDotenvLines(String text) throws IOException {
    assertThat(load(text, Map.of()).settings()).isEqualTo(Map.of("DELAYLINE_LEAD", "3s"));
  }

  @Test
  void readsUtf16() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("a"), "\ufeffDELAYLINE_LEAD=3s", StandardCharsets.UTF_16LE);
    assertThat(ConfigSources.load(Optional.of(file), Map.of()).settings())
        .isEqualTo(Map.of("DELAYLINE_LEAD", "3s"));
  }

  @Test
  void preservesSpecialCharactersInSecrets() throws IOException {
    String text =
        """
        DELAYLINE_KAFKA_A=Login user="a" password="b #c";
        DELAYLINE_KAFKA_B="Login user=\\"a\\";"
        export DELAYLINE_KAFKA_C=' it'\\''s \\n'
        """;
    assertThat(load(text, Map.of()).settings().values())
        .containsExactly("Login user=\"a\" password=\"b #c\";", "Login user=\"a\";", " it's \\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"KEY=\"@\"", "export KEY='@' # the client's", "KEY = \"@\"\r\n"})
  void readsAQuotedValueOfSeveralLines(String form) throws IOException {
    String key = "-----BEGIN PRIVATE KEY-----\nMIIE+v/Q\n# a\nAB==\n-----END PRIVATE KEY-----";
    String text = form.replace("KEY", "DELAYLINE_KAFKA_K").replace("@", key);

    assertThat(load(text + "\nDELAYLINE_LEAD=3s", Map.of()).settings())
        .isEqualTo(Map.of("DELAYLINE_KAFKA_K", key, "DELAYLINE_LEAD", "3s"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"MIIE+v/Q", "MIIEvQ", "MIIEvQ==", "MIIEvQA="})
  void repeatsNoLineOfAnUnquotedKey(String line) throws IOException {
    assertRefused(
        Files.writeString(folder.resolve("a"), "DELAYLINE_KAFKA_K=-----BEGIN KEY-----\n" + line),
        "has no NAME=VALUE on line 2. Put a value of several lines in quotes");
  }

  @Test
  void refusesAQuoteThatWouldSwallowTheNextSettings() throws IOException {
    assertRefused(
        Files.writeString(folder.resolve("a"), "\nDELAYLINE_TOPIC=\"a\nDELAYLINE_LEAD=\"3s\""),
        "has a quote on line 2 that is never closed");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a DELAYLINE_LEAD=3s", "'a' DELAYLINE_LEAD='3s'", "a; export B=2"})
  void refusesSeveralVariablesInOneExport(String rest) throws IOException {
    assertRefused(
        Files.writeString(folder.resolve("a"), "export DELAYLINE_TOPIC=" + rest),
        "sets several variables on line 1. Put each on a line of its own, or the value in quotes");
    assertThat(load("export DELAYLINE_KAFKA_A='a B=2' # C=3", Map.of()).settings())
        .containsValue("a B=2");
  }

  @Test
  void refusesAnEndlessFileAtOnce() {
    assertRefused(Path.of("/dev/zero"), "is larger than 1 MiB. Name a file of settings");
  }

  @Test
  void keepsTheQuotesOfAGroupThatAnEarlierReleaseMayHaveJoined() throws IOException {
    assertThat(load("DELAYLINE_GROUP_ID=\"g\"", Map.of()).settings()).containsValue("\"g\"");
    assertThat(load("export DELAYLINE_GROUP_ID='g'", Map.of()).settings()).containsValue("g");
  }

  @Test
  void separatesAwsSettingsThatTheEnvironmentDoesNotOverride() throws IOException {
    ConfigSources sources = load("AWS_REGION=a\nAWS_PROFILE=b", Map.of("AWS_PROFILE", "c"));
    assertThat(sources.settings()).isEmpty();
    assertThat(sources.awsVariables()).isEqualTo(Map.of("AWS_REGION", "a"));
  }

  @Test
  void warnsOfDuplicatesAndIgnoredVariables() throws IOException {
    ConfigSources sources =
        load("DELAYLINE_LEAD=3s\n\ndelayline_lead=4s", Map.of("delayline_lead", "5s"));
    assertThat(sources.settings()).isEqualTo(Map.of("DELAYLINE_LEAD", "4s"));
    assertThat(sources.warnings())
        .satisfiesExactly(
            first -> assertThat(first).contains("'DELAYLINE_LEAD' twice, on lines 1 and 3"),
            second -> assertThat(second).contains("delayline_lead is ignored"));
  }

  @Test
  void ignoresKubernetesServiceLinks() throws IOException {
    var environment =
        Map.of(
            "DELAYLINE_PORT", "tcp://10.0.0.1:80",
            "DELAYLINE_SERVICE_HOST", "10.0.0.1",
            "DELAYLINE_SERVICE_PORT", "80",
            "DELAYLINE_SERVICE_PORT_HTTP", "80",
            "DELAYLINE_PORT_80_TCP_ADDR", "10.0.0.1",
            "DELAYLINE_KAFKA_SERVICE_HOST", "fd00::1",
            "DELAYLINE_HTTP_PORT", "tcp://10.0.0.2:80",
            "DELAYLINE_RETRY_SERVICE_HOST", "5d");
    assertThat(load("DELAYLINE_HTTP_PORT=1", environment).settings())
        .isEqualTo(Map.of("DELAYLINE_HTTP_PORT", "1", "DELAYLINE_RETRY_SERVICE_HOST", "5d"));
  }

  private ConfigSources load(String text, Map<String, String> environment) throws IOException {
    return ConfigSources.load(
        Optional.of(Files.writeString(folder.resolve("relay.env"), text)), environment);
  }

  private static void assertRefused(Path file, String why) {
    assertThatThrownBy(() -> ConfigSources.load(Optional.of(file), Map.of()))
        .isInstanceOf(ConfigurationException.class)
        .hasMessage("The --config file '%s' %s.".formatted(file, why));
  }
}
