package io.delayline.local.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Ports;
import io.delayline.local.emulator.SqsEmulator;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Invalid configuration makes the process exit with a one-line error. This class tests one case of
 * each kind; the service's unit tests cover the individual rules.
 */
@ResourceLock(value = TestLocks.CPU, mode = ResourceAccessMode.READ)
class ConfigurationIT {
  @ParameterizedTest(name = "{0}={1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          DELAYLINE_HORIZON                      | soon
          DELAYLINE_SHORT_DELAY_MAX              | 3s
          DELAYLINE_PRODUCER_ACKS                | 1
          DELAYLINE_CONSUMER_SESSION_TIMEOUT_MS  | abc
          """)
  void reportsAnInvalidValueOnOneLine(String key, String value) {
    Map<String, String> environment = validEnvironment();
    environment.put(key, value);

    assertThat(errorLine(environment)).contains(key, value).doesNotContain("Exception");
  }

  @Test
  void reportsAMissingSetting() {
    Map<String, String> environment = validEnvironment();
    environment.remove("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS");

    assertThat(errorLine(environment)).contains("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS");
  }

  @Test
  void suggestsTheNameOfAMistypedSetting() {
    Map<String, String> environment = validEnvironment();
    environment.put("DELAYLINE_LAED", "2s");

    assertThat(errorLine(environment)).contains("DELAYLINE_LAED", "DELAYLINE_LEAD");
  }

  /** Asserts exit code 1 and returns the single line of standard error. */
  private static String errorLine(Map<String, String> environment) {
    RelayCommandResult run = RelayCommandResult.run(environment);
    assertThat(run.exit()).as(run.toString()).isEqualTo(1);
    assertThat(run.err().strip().lines()).as("standard error").hasSize(1);
    return run.err().strip();
  }

  private static Map<String, String> validEnvironment() {
    Map<String, String> environment = new HashMap<>();
    environment.put("DELAYLINE_TOPIC", "delay");
    environment.put("DELAYLINE_DELAY_QUEUE", "queue");
    environment.put("DELAYLINE_GROUP_ID", "delayline");
    environment.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", Ports.HOST + ":" + Ports.free());
    environment.put("DELAYLINE_HTTP_PORT", String.valueOf(Ports.free()));
    environment.put("AWS_REGION", SqsEmulator.REGION);
    environment.put("AWS_ENDPOINT_URL_SQS", "http://" + Ports.HOST + ":" + Ports.free());
    environment.put("AWS_ENDPOINT_URL_DYNAMODB", "http://" + Ports.HOST + ":" + Ports.free());
    environment.put("AWS_ACCESS_KEY_ID", "local");
    environment.put("AWS_SECRET_ACCESS_KEY", "local");
    return environment;
  }
}
