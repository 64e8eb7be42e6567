package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.ops.cli.EffectiveSettings.Setting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EffectiveSettingsTest {
  private final EffectiveSettings settings = new EffectiveSettings();

  @Test
  void namesTheSourceThatTakesPrecedence(@TempDir Path directory) throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("relay.env"),
            "DELAYLINE_LEAD=3s\ndelayline.table=mine\nAWS_REGION=eu-west-1");
    settings.addFile(file);
    settings.addVariables(
        "environment",
        Map.of("DELAYLINE_LEAD", "'4s'", "DELAYLINE_CONSUMER_CLIENT_RACK", "a", "HOME", "/"));

    assertThat(settings.all())
        .contains(
            new Setting("DELAYLINE_HORIZON", "400d", "default"),
            new Setting("DELAYLINE_TABLE", "mine", "file " + file),
            new Setting("AWS_REGION", "eu-west-1", "file " + file),
            new Setting("DELAYLINE_LEAD", "4s", "environment"),
            new Setting("DELAYLINE_CONSUMER_CLIENT_RACK", "a", "environment"))
        .noneMatch(setting -> setting.name().equals("HOME"));
  }

  @ParameterizedTest
  @CsvSource({
    "DELAYLINE_KAFKA_SASL_JAAS_CONFIG, Module required password=hunter2",
    "DELAYLINE_PRODUCER_SSL_KEYSTORE_KEY, hunter2",
    "DELAYLINE_ADMIN_SSL_KEY_PASSWORD, hunter2",
    "DELAYLINE_KAFKA_BASIC_AUTH_USER_INFO, me:hunter2",
    "DELAYLINE_KAFKA_SASL_OAUTHBEARER_TOKEN_ENDPOINT_URL, https://host/token?key=hunter2",
    "DELAYLINE_DELAY_QUEUE, https://me:hunter2@host/queue",
    "DELAYLINE_SASL_PASWORD, hunter2",
    "AWS_ENDPOINT_URL_SQS, http://me:hunter2@host",
    "AWS_SESSION_TOKEN, hunter2"
  })
  void listsASecretWithoutItsValue(String name, String value) {
    settings.addVariables("environment", Map.of(name, value));

    assertThat(settings.all().toString()).contains(name).doesNotContain("hunter2");
  }
}
