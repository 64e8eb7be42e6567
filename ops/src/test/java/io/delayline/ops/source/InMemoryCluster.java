package io.delayline.ops.source;

import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.TopicSpec;
import io.delayline.order.RecordPosition;
import io.delayline.relay.intake.RecordReader;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Producer;

/**
 * The one fake of Kafka for the commands. {@link ClusterContract} compares it with a real cluster.
 * Its methods beyond those of {@link Cluster} arrange what a test needs. Thread-safe.
 */
public final class InMemoryCluster implements Cluster {

  private static final class Log {
    final NavigableMap<Long, SourceRecord> records = new TreeMap<>();
    long begin;
    long end;
    long openFrom = Long.MAX_VALUE;

    long stableEnd() {
      return Math.min(end, openFrom);
    }
  }

  private record Topic(List<Log> logs, Map<String, String> configs) {}

  private final InstantSource wall;
  private final Map<String, Topic> topics = new HashMap<>();
  private final Map<SourcePartition, GroupCommit> commits = new HashMap<>();
  private final Map<String, RuntimeException> failures = new HashMap<>();
  private final Map<String, Integer> recordsRead = new HashMap<>();
  private ConsumerGroupMembers members = new ConsumerGroupMembers(List.of("replica:8080"), true);
  private volatile Runnable beforeCall = () -> {};
  private volatile Consumer<Map<SourcePartition, Long>> commitListener = _ -> {};
  private volatile Consumer<SourceRecord> produceListener = _ -> {};
  private volatile long recordsInTime = Long.MAX_VALUE;

  public InMemoryCluster(InstantSource wall) {
    this.wall = wall;
  }

  /** Creates topics with one partition, unless they exist. */
  public InMemoryCluster withTopics(String... names) {
    Stream.of(names).forEach(name -> addPartition(new SourcePartition(name, 0)));
    return this;
  }

  /** Creates a partition, with its topic and the partitions before it, unless it exists. */
  public synchronized void addPartition(SourcePartition partition) {
    Map<String, String> defaults =
        Map.of("cleanup.policy", "delete", "retention.ms", "604800000", "retention.bytes", "-1");
    List<Log> logs =
        topics
            .computeIfAbsent(
                partition.topic(), _ -> new Topic(new ArrayList<>(), new HashMap<>(defaults)))
            .logs();
    while (logs.size() <= partition.partition()) {
      logs.add(new Log());
    }
  }

  public synchronized void deleteTopic(String topic) {
    topics.remove(topic);
    commits.keySet().removeIf(partition -> partition.topic().equals(topic));
  }

  public synchronized void configure(String topic, String name, String value) {
    existing(topic).configs().put(name, value);
  }

  /** Acts as if the DescribeConfigs permission were missing. */
  public synchronized void hideConfigs(String topic) {
    existing(topic).configs().clear();
  }

  /** Stores a record at its own origin, and creates its partition if necessary. */
  public synchronized void put(SourceRecord record) {
    SourcePartition partition = SourcePartition.of(record.origin());
    extendTo(partition, record.origin().offset() + 1);
    log(partition).records.put(record.origin().offset(), record);
  }

  /** Stores a record's timestamp and content at the end of a partition. */
  public synchronized SourceRecord append(SourcePartition partition, SourceRecord record) {
    addPartition(partition);
    var origin = new RecordOrigin(partition.topic(), partition.partition(), log(partition).end);
    var stored =
        new SourceRecord(
            origin, record.timestamp(), record.key(), record.value(), record.headers());
    put(stored);
    return stored;
  }

  /** Raises a partition's end without a record, as the marker of a transaction does. */
  public synchronized void extendTo(SourcePartition partition, long end) {
    addPartition(partition);
    log(partition).end = Math.max(log(partition).end, end);
  }

  /** Deletes the records before an offset, as retention does. */
  public synchronized void deleteBefore(SourcePartition partition, long offset) {
    extendTo(partition, offset);
    log(partition).records.headMap(offset).clear();
    log(partition).begin = Math.max(log(partition).begin, offset);
  }

  /** Removes one record, as compaction does. */
  public synchronized void remove(RecordOrigin origin) {
    log(SourcePartition.of(origin)).records.remove(origin.offset());
  }

  /** Hides the records from this offset on, as an open transaction does. MAX_VALUE ends it. */
  public synchronized void openTransactionAt(SourcePartition partition, long offset) {
    addPartition(partition);
    log(partition).openFrom = offset;
  }

  /** Sets a commit as a replica does. Empty lets it expire. */
  public synchronized void setCommit(SourcePartition partition, Optional<GroupCommit> commit) {
    commits.compute(partition, (_, _) -> commit.orElse(null));
  }

  public synchronized void setMembers(ConsumerGroupMembers running) {
    members = running;
  }

  /** Makes every call about a topic, or about the group with this id, fail. */
  public synchronized void fail(String topicOrGroup, RuntimeException failure) {
    failures.put(topicOrGroup, failure);
  }

  /** Lets a scan with a time limit run out of time after this many records of a topic. */
  public void readInTime(long records) {
    recordsInTime = records;
  }

  /** Runs an action before each call of the port, which may change this cluster or block. */
  public void beforeEachCall(Runnable action) {
    beforeCall = action;
  }

  /** Reports the offsets that a command has set. */
  public void onCommit(Consumer<Map<SourcePartition, Long>> listener) {
    commitListener = listener;
  }

  /** Reports each record that a command has written. */
  public void onProduce(Consumer<SourceRecord> listener) {
    produceListener = listener;
  }

  SourceRecord appendProduced(SourcePartition partition, SourceRecord record) {
    SourceRecord stored = append(partition, record);
    produceListener.accept(stored);
    return stored;
  }

  public synchronized int recordsRead(String topic) {
    return recordsRead.getOrDefault(topic, 0);
  }

  /** Returns all records of a topic, by partition and offset. */
  public synchronized List<SourceRecord> records(String topic) {
    return existing(topic).logs().stream().flatMap(log -> log.records.values().stream()).toList();
  }

  private Topic existing(String topic) {
    return Optional.ofNullable(topics.get(topic))
        .orElseThrow(() -> new ConfigurationException(KafkaProblems.missingTopic(topic)));
  }

  private Log log(SourcePartition partition) {
    return existing(partition.topic()).logs().get(partition.partition());
  }

  private <T> T call(Collection<String> resources, Supplier<T> answer) {
    beforeCall.run();
    synchronized (this) {
      for (String resource : resources) {
        RuntimeException failure = failures.get(resource);
        if (failure != null) {
          throw failure;
        }
      }
      return answer.get();
    }
  }

  private <T> T call(String resource, Supplier<T> answer) {
    return call(List.of(resource), answer);
  }

  @Override
  public Cluster withTimeout(Duration timeout) {
    return this;
  }

  @Override
  public KafkaSettings settings() {
    return new KafkaSettings(
        Map.of("bootstrap.servers", "127.0.0.1:1"), Map.of(), Map.of(), Map.of());
  }

  @Override
  public Set<String> topicNames() {
    return call(List.of(), () -> Set.copyOf(topics.keySet()));
  }

  @Override
  public OptionalInt partitionCount(String topic) {
    return call(
        topic,
        () -> Stream.ofNullable(topics.get(topic)).mapToInt(each -> each.logs().size()).findAny());
  }

  @Override
  public Map<String, String> configs(String topic) {
    return call(topic, () -> Map.copyOf(existing(topic).configs()));
  }

  @Override
  public boolean create(TopicSpec topic, Map<String, String> configs) {
    return call(
        topic.name(),
        () -> {
          boolean isNew = !topics.containsKey(topic.name());
          if (isNew) {
            addPartition(new SourcePartition(topic.name(), topic.partitions() - 1));
            existing(topic.name()).configs().putAll(configs);
          }
          return isNew;
        });
  }

  @Override
  public List<PartitionRange> ranges(Collection<String> names) {
    return call(
        names,
        () ->
            names.stream()
                .flatMap(this::partitions)
                .map(each ->
                    new PartitionRange(each, log(each).begin, log(each).stableEnd(), log(each).end))
                .toList());
  }

  private Stream<SourcePartition> partitions(String topic) {
    return IntStream.range(0, existing(topic).logs().size())
        .mapToObj(partition -> new SourcePartition(topic, partition));
  }

  @Override
  public Map<SourcePartition, RecordPosition> firstSince(
      Collection<SourcePartition> partitions, Instant time) {
    return call(
        partitions.stream().map(SourcePartition::topic).toList(),
        () ->
            partitions.stream()
                .flatMap(each -> since(log(each), time).limit(1))
                .collect(
                    Collectors.toMap(
                        first -> SourcePartition.of(first.origin()), RecordPosition::of)));
  }

  private static Stream<SourceRecord> since(Log log, Instant time) {
    return log.records.values().stream().dropWhile(record -> record.timestamp().isBefore(time));
  }

  @Override
  public OptionalLong recordsOfActiveProducers(SourcePartition partition, Instant since) {
    return OptionalLong.of(0);
  }

  @Override
  public String groupId() {
    return "delayline";
  }

  @Override
  public Map<SourcePartition, GroupCommit> commits() {
    return call(groupId(), () -> Map.copyOf(commits));
  }

  @Override
  public boolean mayCommit() {
    return true;
  }

  @Override
  public void commit(Map<SourcePartition, Long> offsets) {
    call(
        groupId(),
        () -> {
          offsets.forEach((partition, offset) -> commits.put(partition, GroupCommit.at(offset)));
          return offsets;
        });
    commitListener.accept(offsets);
  }

  @Override
  public ConsumerGroupMembers members() {
    return call(groupId(), () -> members);
  }

  @Override
  public TopicReader reader() {
    return new Reader(Log::stableEnd);
  }

  @Override
  public TopicReader uncommittedReader() {
    return new Reader(log -> log.end);
  }

  @Override
  public TopicFollower follow(Collection<String> names, boolean fromBeginning) {
    Map<SourcePartition, Long> next = new HashMap<>();
    ranges(names).forEach(each -> next.put(each.partition(), fromBeginning ? 0 : each.stableEnd()));
    return new TopicFollower() {
      @Override
      public void pollFor(Duration time, Consumer<SourceRecord> visitor) {
        forEach(
            Scan.of(names).from(next),
            record -> {
              next.put(SourcePartition.of(record.origin()), record.origin().offset() + 1);
              visitor.accept(record);
            });
      }

      @Override
      public void close() {}
    };
  }

  @Override
  public TopicFollower followWithNewTopics(Collection<String> names, Consumer<String> warnings) {
    throw new UnsupportedOperationException("Only a real cluster discovers topics.");
  }

  @Override
  public Producer<byte[], byte[]> producer() {
    return new InMemoryProducer(this, wall);
  }

  @Override
  public Producer<byte[], byte[]> producer(String transactionalId) {
    return producer();
  }

  @Override
  public void close() {}

  private final class Reader implements TopicReader {
    private final ToLongFunction<Log> end;

    Reader(ToLongFunction<Log> end) {
      this.end = end;
    }

    @Override
    public boolean scan(Scan scan, Predicate<SourceRecord> visitor) {
      long limit = scan.timeLimit().equals(Deadline.UNLIMITED) ? Long.MAX_VALUE : recordsInTime;
      boolean isComplete = true;
      for (String topic : scan.topics()) {
        List<SourceRecord> records = new ArrayList<>();
        isComplete &= call(topic, () -> select(topic, scan, records));
        isComplete &= records.size() <= limit;
        isComplete &= records.stream().limit(limit).map(this::counted).allMatch(visitor);
      }
      return isComplete;
    }

    /** Returns false if it has skipped older records. */
    private boolean select(String topic, Scan scan, List<SourceRecord> selected) {
      boolean hasAll = true;
      for (SourcePartition partition : partitions(topic).toList()) {
        Log log = log(partition);
        long last = Math.min(end.applyAsLong(log), scan.endOf(partition));
        long byTime =
            scan.since()
                .map(time ->
                    since(log, time).findFirst().map(it -> it.origin().offset()).orElse(last))
                .orElse(log.begin);
        long wanted = scan.offsets().getOrDefault(partition, byTime);
        long first = Math.max(wanted, last - scan.newestOffsets());
        hasAll &= first == wanted;
        selected.addAll(log.records.subMap(Math.min(first, last), last).values());
      }
      return hasAll;
    }

    private SourceRecord counted(SourceRecord record) {
      synchronized (InMemoryCluster.this) {
        recordsRead.merge(record.origin().topic(), 1, Integer::sum);
      }
      return record;
    }

    @Override
    public RecordReader withTimeout(Duration timeout) {
      return this;
    }

    @Override
    public Optional<SourceRecord> readFirst(SourcePartition partition, long offset, long before) {
      return call(
          partition.topic(),
          () ->
              partitions(partition.topic())
                  .filter(partition::equals)
                  .map(InMemoryCluster.this::log)
                  .filter(log -> offset >= log.begin)
                  .flatMap(log ->
                      log.records.headMap(Math.min(before, end.applyAsLong(log))).values().stream())
                  .filter(record -> record.origin().offset() >= offset)
                  .findFirst()
                  .map(this::counted));
    }

    @Override
    public void close() {}
  }
}
