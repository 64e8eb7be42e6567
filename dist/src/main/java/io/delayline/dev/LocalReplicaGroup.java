package io.delayline.dev;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.process.RelayProcessBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Starts and stops the replica processes together, and reports unexpected exits. */
record LocalReplicaGroup(List<RelayProcess> processes) implements AutoCloseable {

  /** Starts one replica per HTTP port. */
  static LocalReplicaGroup start(
      World world,
      Path jar,
      List<Integer> ports,
      Map<String, String> common,
      CloseableStack resources) {
    List<RelayProcess> processes = new ArrayList<>();
    for (int port : ports) {
      String name = "replica-" + (processes.size() + 1);
      Map<String, String> settings = new HashMap<>(common);
      settings.put("DELAYLINE_HTTP_PORT", String.valueOf(port));
      settings.put("_JAVA_OPTIONS", RelayProcessBuilder.LARGE_HEAP);
      RelayProcess process = world.startRelay(jar, name, settings);
      process.whenEnded(() -> reportExit(process, resources));
      processes.add(process);
    }
    return new LocalReplicaGroup(List.copyOf(processes));
  }

  void awaitReady(Duration limit) {
    processes.forEach(process -> process.awaitReady(limit));
  }

  List<URI> http() {
    return processes.stream().map(RelayProcess::http).toList();
  }

  /** Returns the replicas' log files in the environment's directory. */
  List<Path> logs(Path directory) {
    return processes.stream().map(process -> directory.resolve(process.name() + ".log")).toList();
  }

  /** Stops all replicas gracefully and kills those that exceed the shutdown timeout. */
  @Override
  public void close() {
    processes.forEach(RelayProcess::requestStop);
    for (RelayProcess process : processes) {
      try {
        process.stop();
      } catch (IllegalStateException e) {
        System.err.println(e.getMessage());
      } finally {
        process.close();
      }
    }
  }

  private static void reportExit(RelayProcess process, CloseableStack resources) {
    if (!resources.isClosing()) {
      System.err.println(
          process.name()
              + " has ended. To replace it, use the command under \"To start another replica\""
              + " above"
              + process.lastLines());
    }
  }
}
