package io.delayline.testrelay;

import io.delayline.client.testing.TestRelayExtension;
import io.delayline.ops.cli.DelaylineCli;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Supplier;

/** Starts test relays from this JVM's class path. */
final class TestRelayFixture {
  private TestRelayFixture() {}

  static TestRelayExtension extension(Supplier<String> bootstrap, Map<String, String> settings) {
    TestRelayExtension relay =
        TestRelayExtension.start(bootstrap)
            .withCommand(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Ddelayline.log=target/test-relay.log",
                "-Dlogback.configurationFile=../localstack/src/main/resources/logback.xml",
                "-cp",
                System.getProperty("java.class.path"),
                DelaylineCli.class.getName());
    settings.forEach(relay::withSetting);
    return relay;
  }
}
