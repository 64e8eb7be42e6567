package io.delayline.ops.cli;

import io.delayline.app.ReplicaRunner;
import io.delayline.config.ConfigHelp;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** {@code delayline run}: runs a replica. */
@Command(
    name = "run",
    usageHelpWidth = 100,
    modelTransformer = RunCommand.SettingsFooter.class,
    description =
        "Runs a replica until SIGTERM or Ctrl-C. Example: delayline run --config relay.env%n",
    footer =
        "%nExit codes: 0 stopped, 1 invalid configuration, 2 invalid usage or internal failure.")
final class RunCommand implements Callable<Integer> {

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Override
  public Integer call() throws InterruptedException {
    return ReplicaRunner.run(connection.withoutLocalDefault().readRelayConfig());
  }

  /** Appends the list of settings to the help. */
  static final class SettingsFooter implements IModelTransformer {
    @Override
    public CommandSpec transform(CommandSpec command) {
      var help = command.usageMessage().autoWidth(false); // the settings are already wrapped
      help.footer(
          (help.footer()[0] + "\n\n" + ConfigHelp.text().replace("%", "%%")).split("\n", -1));
      return command;
    }
  }
}
