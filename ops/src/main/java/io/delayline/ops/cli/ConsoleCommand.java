package io.delayline.ops.cli;

import io.delayline.config.UserText;
import io.delayline.ops.console.ConsoleOptions;
import io.delayline.ops.console.ConsoleServer;
import io.delayline.ops.wiring.InstallationPorts;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code delayline console}: serves the web console until the process is stopped. */
@Command(
    name = "console",
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
      "Serves a web console with your credentials: health, the schedule, series, message search and"
          + " dead letters. Runs until Ctrl-C. It prints a JSON line before and after every change,"
          + " with the caller's address and the result.%n",
      "Open the address that it prints. That address contains a token, which is new at each"
          + " start.%n",
      "The console has no TLS and no user accounts. Reach it through an SSH tunnel, or a TLS proxy"
          + " that preserves the Host header.%n",
      "It needs the permissions of the other commands, sqs:GetQueueUrl and sqs:GetQueueAttributes"
          + " on the delay and burst queues, and access to the replicas' HTTP ports"
          + " (metrics_security_group_ids in Terraform). No view scans the table, and without a"
          + " visible tab the console makes no AWS requests.%n"
    },
    footer = {
      "",
      "Examples:",
      "  delayline console",
      "  delayline console --allow-changes --payload",
      "  delayline console --bind 0.0.0.0 --token-file token.txt",
      "",
      "Exit codes: 1 startup failed, 2 invalid usage, 130 Ctrl-C, 143 SIGTERM."
    })
final class ConsoleCommand implements Callable<Integer> {
  private static final int MAX_TOKEN_BYTES = 64 << 10;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "0 selects a free port. Default: ${DEFAULT-VALUE}.")
  private int port = ConsoleOptions.DEFAULT_PORT;

  @Option(
      names = "--bind",
      paramLabel = "ADDRESS",
      description =
          "The address to listen on. Default: loopback. Any other needs --token-file or"
              + " CONSOLE_TOKEN.")
  private InetAddress bind = InetAddress.getLoopbackAddress();

  @Option(
      names = "--token-file",
      paramLabel = "FILE",
      description =
          "Use the token in this file instead of creating one. It is not printed, and the page asks"
              + " for it once per tab. Default: the variable CONSOLE_TOKEN.")
  private @Nullable Path tokenFile;

  @Option(
      names = "--allowed-host",
      paramLabel = "NAME",
      description =
          "A host name under which browsers reach the console, besides localhost and the IP"
              + " addresses that --bind permits. Repeatable.")
  private List<String> allowedHosts = new ArrayList<>();

  @Option(
      names = "--allow-changes",
      description = "Allow send, cancel, reschedule, stop, resend and dismiss.")
  private boolean allowChanges;

  @Option(
      names = "--payload",
      description =
          "Show keys, values and the values of users' headers, up to 65,536 characters each.")
  private boolean showPayloads;

  @Option(
      names = "--replica",
      paramLabel = "HOST:PORT",
      description =
          "A replica's HTTP address, such as a tunnel. Repeatable. Default: the members of the"
              + " consumer group.")
  private List<String> replicas = new ArrayList<>();

  @Option(
      names = "--replica-rate",
      paramLabel = "N",
      description =
          "Records per second that one replica delivers, for burst warnings. Default:"
              + " DELAYLINE_REPLICA_RATE, or ${DEFAULT-VALUE}.")
  private int replicaRate = ConsoleOptions.DEFAULT_REPLICA_RATE;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws InterruptedException {
    try (InstallationPorts ports = connection.open();
        ConsoleServer server = ConsoleServer.start(ports, options(ports))) {
      System.out.println("console  " + server.uri());
      Thread.currentThread().join();
    }
    return 0;
  }

  private ConsoleOptions options(InstallationPorts ports) {
    boolean hasRate = spec.commandLine().getParseResult().hasMatchedOption("--replica-rate");
    return new ConsoleOptions(
        new InetSocketAddress(bind, port),
        token(),
        allowedHosts,
        allowChanges,
        showPayloads,
        replicas,
        hasRate ? replicaRate : ports.own().config().scaling().replicaRate());
  }

  private Optional<String> token() {
    if (tokenFile == null) {
      return Optional.ofNullable(System.getenv("CONSOLE_TOKEN")).map(String::strip);
    }
    try (InputStream in = Files.newInputStream(tokenFile)) {
      return Optional.of(
          UserText.read(in, MAX_TOKEN_BYTES)
              .orElseThrow(() ->
                  new IllegalArgumentException(
                      "--token-file " + tokenFile + " is too large. Put only the token into it."))
              .strip());
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "--token-file " + tokenFile + " is not a readable text file.", e);
    }
  }
}
