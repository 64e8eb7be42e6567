package io.delayline.local.e2e;

import io.delayline.InProcess;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.app.RelayCli;
import io.delayline.app.RelayCommands;
import io.delayline.config.Config;
import io.delayline.config.ConfigReader;
import java.io.PrintStream;
import java.util.Map;

/** Runs the one-shot commands of the relay's jar in this JVM. */
final class InProcessRelayCli implements RelayCli.CommandHandler {
  /** The heap of a replica that a test starts. Some defaults depend on it. */
  private static final long HEAP_BYTES = 256L << 20;

  private InProcessRelayCli() {}

  /** Like {@link RelayCommandResult#run}, but the result lacks the log. */
  static RelayCommandResult execute(Map<String, String> environment, String... arguments) {
    var reader = new ConfigReader(HEAP_BYTES, KafkaSettings::lockReason);
    InProcess.Result result =
        InProcess.run(
            environment,
            () ->
                new RelayCli(reader, environment, new InProcessRelayCli(), System.out)
                    .execute(System.err, arguments));
    return new RelayCommandResult(result.exitCode(), result.out(), result.err());
  }

  @Override
  public int run(Config config) {
    throw new AssertionError("A replica needs its own process");
  }

  @Override
  public int check(Config config, PrintStream out) {
    return new RelayCommands().check(config, out);
  }

  @Override
  public int setup(Config config, TopicSetupOptions sizes, PrintStream out) {
    return new RelayCommands().setup(config, sizes, out);
  }

  @Override
  public int shards(Config config, int shards, PrintStream out) {
    return new RelayCommands().shards(config, shards, out);
  }
}
