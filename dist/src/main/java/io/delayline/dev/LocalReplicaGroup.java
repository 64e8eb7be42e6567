package io.delayline.dev;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.process.RelayProcessBuilder;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Starts and stops the replica processes together, and reports unexpected exits. */
record LocalReplicaGroup(List<RelayProcess> processes) implements AutoCloseable {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** Starts one replica per HTTP port. */
  static LocalReplicaGroup start(
      World world, Path jar, List<Integer> ports, Map<String, String> common) {
    List<RelayProcess> processes = new ArrayList<>();
    for (int port : ports) {
      String name = "replica-" + (processes.size() + 1);
      Map<String, String> settings = new HashMap<>(common);
      settings.put("DELAYLINE_HTTP_PORT", String.valueOf(port));
      settings.put("_JAVA_OPTIONS", RelayProcessBuilder.LARGE_HEAP);
      processes.add(world.startRelay(jar, name, settings));
    }
    return new LocalReplicaGroup(List.copyOf(processes));
  }

  /**
   * Waits until every replica has been ready, however long that takes.
   *
   * @param status receives the replicas that are not ready, with their reasons
   * @param requireServices throws if a service that the replicas need has ended
   * @throws IllegalStateException as soon as a replica has ended
   */
  void awaitReady(Consumer<String> status, Runnable requireServices) {
    Map<RelayProcess, String> reasons = new LinkedHashMap<>();
    Map<RelayProcess, CompletableFuture<Optional<String>>> probes = new HashMap<>();
    processes.forEach(process -> reasons.put(process, "starting"));
    while (!reasons.isEmpty()) {
      status.accept(
          reasons.entrySet().stream()
              .map(entry -> "%s (%s)".formatted(entry.getKey().name(), entry.getValue()))
              .collect(Collectors.joining(", ", "waiting for ", "")));
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
      requireServices.run();
      processes.forEach(RelayProcess::requireAlive);
      for (RelayProcess process : List.copyOf(reasons.keySet())) {
        var probe = probes.computeIfAbsent(process, RelayProcess::whyNotReady);
        if (probe.isDone()) {
          probes.remove(process, probe);
          probe
              .join()
              .ifPresentOrElse(why -> reasons.put(process, why), () -> reasons.remove(process));
        }
      }
    }
  }

  /** Reports from now on each replica that ends before the environment does. */
  void reportExits(CloseableStack resources) {
    processes.forEach(process -> process.whenEnded(() -> reportExit(process, resources)));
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
