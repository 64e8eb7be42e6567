package io.delayline;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.app.RelayCli;
import io.delayline.app.ReplicaRunner;
import io.delayline.cli.ProcessInput;
import io.delayline.config.ConfigReader;
import io.delayline.runtime.ConfigurationException;

/** The relay's entry point. */
public final class Main {
  private Main() {}

  /** Runs the command line (see docs/operator/cli.md) and exits with its code. */
  public static void main(String[] args) {
    ConfigReader reader =
        new ConfigReader(Runtime.getRuntime().maxMemory(), KafkaSettings::lockReason);
    try {
      var cli = new RelayCli(reader, ProcessInput.environment(), ReplicaRunner::run, System.out);
      System.exit(cli.execute(System.err, ProcessInput.arguments(args)));
    } catch (ConfigurationException e) {
      System.exit(RelayCli.printError(System.err, e));
    }
  }
}
