package io.delayline.loadtest.compare;

import io.delayline.loadtest.deployment.ReplicaCpu;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The cumulative CPU time of each server, in nanoseconds. The Kafka broker and the SQS emulator run
 * in this JVM, so their times are those of their threads and omit garbage collection.
 */
record CpuSnapshot(
    long scheduler,
    Map<String, Long> schedulerThreads,
    Map<Long, Long> brokerThreads,
    Map<Long, Long> sqsThreads,
    long dynamoDb) {
  private static final Pattern BROKER_THREAD =
      Pattern.compile(
          "data-plane-|kafka-(?!producer|admin|coordinator-heartbeat)|group-coordinator|Expiration|executor-|quorum-|broker-");
  private static final Pattern SQS_THREAD = Pattern.compile("sqs-");

  /** The relay's threads that are reported, by the start of their names. */
  private static final Map<String, String> RELAY_THREADS =
      Map.of(
          "intake", "intake",
          "hold", "the timer",
          "kafka-producer", "the producers",
          "burst-prefetch", "decoding prefetched bundles",
          "VM Thread", "garbage collection",
          "C2 Compiler", "the optimizing compiler");

  /** CPU microseconds per record. */
  record CpuPerRecord(
      double scheduler, Map<String, Double> threads, double broker, double emulators) {}

  static CpuSnapshot take(Optional<ProcessHandle> scheduler) {
    long dynalite =
        ProcessHandle.current()
            .children()
            .filter(child -> child.info().command().orElse("").contains("node"))
            .mapToLong(CpuSnapshot::nanos)
            .sum();
    return new CpuSnapshot(
        scheduler.map(CpuSnapshot::nanos).orElse(0L),
        scheduler
            .filter(_ -> Files.isDirectory(Path.of("/proc/self/task")))
            .map(CpuSnapshot::relayThreadNanos)
            .orElse(Map.of()),
        threadNanos(BROKER_THREAD),
        threadNanos(SQS_THREAD),
        dynalite);
  }

  CpuPerRecord since(CpuSnapshot before, int records) {
    double divisor = 1_000.0 * records;
    Map<String, Double> threads = new TreeMap<>();
    schedulerThreads.forEach((name, nanos) ->
        threads.put(name, (nanos - before.schedulerThreads.getOrDefault(name, 0L)) / divisor));
    return new CpuPerRecord(
        (scheduler - before.scheduler) / divisor,
        threads,
        increase(before.brokerThreads, brokerThreads) / divisor,
        (increase(before.sqsThreads, sqsThreads) + dynamoDb - before.dynamoDb) / divisor);
  }

  /** Compares thread by thread, because pools end idle threads. */
  private static long increase(Map<Long, Long> before, Map<Long, Long> after) {
    return after.entrySet().stream()
        .mapToLong(
            thread -> Math.max(0, thread.getValue() - before.getOrDefault(thread.getKey(), 0L)))
        .sum();
  }

  private static Map<String, Long> relayThreadNanos(ProcessHandle relay) {
    Map<String, Long> nanos = new HashMap<>();
    RELAY_THREADS.forEach(
        (prefix, name) -> nanos.put(name, new ReplicaCpu(relay).ofThreads(prefix).toNanos()));

    return nanos;
  }

  private static long nanos(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toNanos();
  }

  private static Map<Long, Long> threadNanos(Pattern name) {
    var threads = ManagementFactory.getThreadMXBean();
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> name.matcher(thread.getName()).lookingAt())
        .collect(
            Collectors.toMap(
                Thread::threadId, thread -> threads.getThreadCpuTime(thread.threadId())));
  }
}
