package io.delayline.adapter.kafka;

import static org.apache.kafka.clients.CommonClientConfigs.CLIENT_ID_CONFIG;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Builds the configs of the Kafka clients. The operator's settings override Delayline's defaults,
 * and {@link LockedClientSettings} override both.
 *
 * @param common settings for all clients, by their Kafka names ({@code security.protocol})
 * @param consumer overrides {@code common} for consumers
 * @param producer overrides {@code common} for producers
 * @param admin overrides {@code common} for admin clients
 */
public record KafkaSettings(
    Map<String, String> common,
    Map<String, String> consumer,
    Map<String, String> producer,
    Map<String, String> admin,
    ClusterPin cluster) {
  /** Allows for key, headers and batch overhead. Added a second time for dead-letter headers. */
  public static final int HEADROOM_BYTES = 64 << 10;

  /** A dead replica's partitions are reassigned after this. The whole failover may take 30 s. */
  private static final int SESSION_TIMEOUT_MS = 10_000;

  /**
   * Members learn of a rebalance through heartbeats. Until all have, no member can commit, and
   * revoked partitions are not read.
   */
  private static final int HEARTBEAT_MS = 1_000;

  /** Per fetch response, of which two may be in memory. A larger record is fetched alone. */
  private static final int FETCH_BYTES = 8 << 20;

  private static final int TOOL_HEAP_PER_FETCH = 64;

  private static final int PARTITION_FETCH_BYTES = 2 << 20;
  private static final int POLL_RECORDS = 500;

  /** A partition that starts to lag waits this long for the pending fetch of the others. */
  private static final int READ_AHEAD_FETCH_WAIT_MS = 50;

  /**
   * One poll's decompressed records may use a fifth of the heap, like intake's in-flight records.
   */
  private static final int POLL_HEAP_DIVISOR = 5;

  /** Limits a send's wait for metadata or buffer memory, which delays every due record. */
  private static final int MAX_BLOCK_MS = 1_000;

  /**
   * Four times Kafka's default: a burst needs a quarter of the batches and drains 20% faster. Each
   * partition being written briefly reserves this much buffer memory.
   */
  private static final int BATCH_BYTES = 64 * 1024;

  /**
   * Just enough for the records of one poll loop to share a request, because a single record waits
   * this long. A burst fills batches anyway while earlier requests are in flight.
   */
  private static final int LINGER_MS = 1;

  /** Lets the results of many cancels share a request, which saves CPU time. */
  private static final int EVENT_LINGER_MS = 25;

  /** Keys are partitioned by a stale partition count for this long. Kafka's default is 5 min. */
  private static final int PRODUCER_METADATA_MAX_AGE_MS = 1_000;

  /** Also spaces metadata requests, so it must be well below {@link #MAX_BLOCK_MS}. */
  private static final int RETRY_BACKOFF_MAX_MS = 500;

  private static final int IN_FLIGHT_REQUESTS = 5;

  /** Above any likely {@code max.message.bytes}, so that the topic's limit decides. */
  private static final int MAX_REQUEST_BYTES = 16 << 20;

  /** A dead letter must fit uncompressed, however well its sender had compressed it. */
  private static final int MAX_DEAD_LETTER_BYTES = 64 << 20;

  /** The read limit is at least this, which is above the largest deliverable record. */
  private static final int MIN_RECORD_BYTES = 17 << 20;

  /** Reading and dead-lettering a record needs several copies of it. */
  private static final int RECORD_HEAP_DIVISOR = 10;

  private static final Duration TRANSACTION_TIMEOUT = Duration.ofSeconds(10);

  /** A cluster's first transaction waits for the transaction state topic to be created. */
  private static final int OPERATOR_BLOCK_MS = 30_000;

  private static final int TOOL_FETCH_WAIT_MS = 50;

  private static final String DEAD_LETTER_COMPRESSION = "gzip";

  /**
   * MSK limits the rate of IAM authentications, and recommends a backoff of one second. The client
   * adds jitter only if the maximum is higher.
   */
  private static final Map<String, Integer> SASL_BACKOFF =
      Map.of(
          CommonClientConfigs.RECONNECT_BACKOFF_MS_CONFIG,
          1_000,
          CommonClientConfigs.RECONNECT_BACKOFF_MAX_MS_CONFIG,
          1_500);

  public KafkaSettings {
    common = Map.copyOf(common);
    consumer = Map.copyOf(consumer);
    producer = Map.copyOf(producer);
    admin = Map.copyOf(admin);
  }

  /** Creates settings whose clients may reach any cluster. */
  public KafkaSettings(
      Map<String, String> common,
      Map<String, String> consumer,
      Map<String, String> producer,
      Map<String, String> admin) {
    this(common, consumer, producer, admin, ClusterPin.NONE);
  }

  public KafkaSettings pinnedBy(ClusterPin pin) {
    return new KafkaSettings(common, consumer, producer, admin, pin);
  }

  /** Returns the reason why a client setting cannot be overridden; empty if it can. */
  public static Optional<String> lockReason(String setting) {
    return Optional.ofNullable(LockedClientSettings.REASONS.get(setting));
  }

  /**
   * The shortest stall after which the group may have evicted a consumer, because the session
   * counts from the last heartbeat. Call this after a consumer has validated both settings.
   */
  public Duration maxSafeStall() {
    return millis(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG)
        .minus(millis(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG));
  }

  private Duration millis(String setting) {
    Object millis = forConsumer("").get(setting);
    return Duration.ofMillis(Long.parseLong(String.valueOf(millis).strip()));
  }

  /**
   * Returns {@code max.poll.records}, assuming 1 MiB per record. Fetch limits apply to stored
   * bytes, and a record can be a thousand times larger once decompressed.
   */
  static int pollRecords(long heapBytes) {
    return Math.clamp((heapBytes / POLL_HEAP_DIVISOR) >> 20, 10, POLL_RECORDS);
  }

  public ClientRack rack() {
    String setting = ConsumerConfig.CLIENT_RACK_CONFIG;
    return new ClientRack(consumer.getOrDefault(setting, common.getOrDefault(setting, "")));
  }

  public Map<String, Object> forConsumer(String groupId) {
    Map<String, Object> config = new HashMap<>();
    config.put(ConsumerConfig.SESSION_TIMEOUT_MS_CONFIG, SESSION_TIMEOUT_MS);
    config.put(ConsumerConfig.HEARTBEAT_INTERVAL_MS_CONFIG, HEARTBEAT_MS);
    config.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES);
    config.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, PARTITION_FETCH_BYTES);
    config.put(
        ConsumerConfig.MAX_POLL_RECORDS_CONFIG, pollRecords(Runtime.getRuntime().maxMemory()));
    config.putAll(configured(consumer));
    if (rack().listsSubnets()) {
      // Only the fetches of intake name the rack. With a rack in its config, the group would also
      // rebalance whenever a broker stops or starts.
      config.remove(ConsumerConfig.CLIENT_RACK_CONFIG);
    }
    config.put(ConsumerConfig.GROUP_ID_CONFIG, groupId);
    config.put(ConsumerConfig.GROUP_PROTOCOL_CONFIG, "classic");
    config.put(
        ConsumerConfig.PARTITION_ASSIGNMENT_STRATEGY_CONFIG,
        List.of(CooperativeStickyAssignor.class));
    config.put(ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG, false);
    config.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_committed");
    config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
    config.put(ConsumerConfig.ALLOW_AUTO_CREATE_TOPICS_CONFIG, false);
    config.put(ConsumerConfig.KEY_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    config.put(ConsumerConfig.VALUE_DESERIALIZER_CLASS_CONFIG, ByteArrayDeserializer.class);
    return config;
  }

  /**
   * Like {@link #forConsumer}, but without a group and limited to one batch per fetch, for reading
   * single records by offset.
   */
  Map<String, Object> forReader() {
    Map<String, Object> config = forConsumer("");
    config.remove(ConsumerConfig.GROUP_ID_CONFIG);
    config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    config.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, 1);
    config.put(ConsumerConfig.MAX_PARTITION_FETCH_BYTES_CONFIG, 1);
    config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, 1);
    return config;
  }

  /** Like {@link #forConsumer}, but without a group, for reading ahead in lagging partitions. */
  Map<String, Object> forReadAhead() {
    Map<String, Object> config = forToolConsumer();
    config.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "none");
    config.put(ConsumerConfig.FETCH_MAX_BYTES_CONFIG, FETCH_BYTES / 2);
    config.put(ConsumerConfig.MAX_POLL_RECORDS_CONFIG, POLL_RECORDS); // Most are dropped at once.
    config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, READ_AHEAD_FETCH_WAIT_MS);
    config.putIfAbsent(ConsumerConfig.RECEIVE_BUFFER_CONFIG, -1); // The OS grows it as needed.
    return config;
  }

  /** Like {@link #forConsumer}, but without a group, for operator tools. */
  Map<String, Object> forToolConsumer() {
    Map<String, Object> config = forConsumer("");
    config.remove(ConsumerConfig.GROUP_ID_CONFIG);
    // Closing waits for the fetch in flight, which the broker holds at the end of a partition.
    config.put(ConsumerConfig.FETCH_MAX_WAIT_MS_CONFIG, TOOL_FETCH_WAIT_MS);
    // A scan of many partitions holds several responses, which must fit into a small heap too.
    config.put(
        ConsumerConfig.FETCH_MAX_BYTES_CONFIG,
        (int) Math.min(FETCH_BYTES, Runtime.getRuntime().maxMemory() / TOOL_HEAP_PER_FETCH));
    return config;
  }

  /**
   * Returns the config of the producer for target topics.
   *
   * @param deliveryTimeout the time within which every send completes
   * @param bufferBytes memory for records in flight
   */
  public Map<String, Object> forProducer(Duration deliveryTimeout, long bufferBytes) {
    Map<String, Object> config = new HashMap<>();
    config.put(ProducerConfig.LINGER_MS_CONFIG, LINGER_MS);
    config.put(ProducerConfig.BATCH_SIZE_CONFIG, BATCH_BYTES);
    // The OS sizes the socket buffer: a burst's requests are larger than Kafka's default of 128
    // KiB.
    config.put(ProducerConfig.SEND_BUFFER_CONFIG, -1);
    config.put(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG, requestTimeoutMs(deliveryTimeout));
    config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, MAX_BLOCK_MS);
    config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_REQUEST_BYTES);
    config.put(ProducerConfig.BUFFER_MEMORY_CONFIG, Math.max(bufferBytes, maxRequestBytes()));
    config.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, IN_FLIGHT_REQUESTS);
    // A metadata refresh restarts the producer's poll, which then notices a request timeout late by
    // up to this age. That must leave time for a retry within the last quarter.
    config.put(
        ProducerConfig.METADATA_MAX_AGE_CONFIG,
        Math.min(PRODUCER_METADATA_MAX_AGE_MS, deliveryTimeout.toMillis() / 10));
    config.put(ProducerConfig.RETRY_BACKOFF_MAX_MS_CONFIG, RETRY_BACKOFF_MAX_MS);
    config.putAll(configured(producer));
    config.put(
        ProducerConfig.DELIVERY_TIMEOUT_MS_CONFIG, Math.toIntExact(deliveryTimeout.toMillis()));
    config.put(ProducerConfig.ACKS_CONFIG, "all");
    config.put(ProducerConfig.ENABLE_IDEMPOTENCE_CONFIG, true);
    config.put(ProducerConfig.KEY_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    config.put(ProducerConfig.VALUE_SERIALIZER_CLASS_CONFIG, ByteArraySerializer.class);
    return config;
  }

  /**
   * Like {@link #forProducer}, with compression: a record may have fitted the delay topic only when
   * compressed, and must still fit the dead-letter topic.
   */
  public Map<String, Object> forDeadLetterProducer(Duration deliveryTimeout, long bufferBytes) {
    Map<String, Object> config =
        forProducer(deliveryTimeout, Math.max(bufferBytes, MAX_DEAD_LETTER_BYTES));
    config.putIfAbsent(ProducerConfig.COMPRESSION_TYPE_CONFIG, DEAD_LETTER_COMPRESSION);
    if (!isSet(ProducerConfig.MAX_REQUEST_SIZE_CONFIG)) {
      config.put(ProducerConfig.MAX_REQUEST_SIZE_CONFIG, MAX_DEAD_LETTER_BYTES);
    }
    return config;
  }

  /**
   * Like {@link #forProducer}, but waits longer for metadata: a first connection can take more than
   * a second, and a failed event is dropped. The wait delays no delivery.
   */
  public Map<String, Object> forEventProducer(Duration deliveryTimeout, long bufferBytes) {
    Map<String, Object> config = forProducer(deliveryTimeout, bufferBytes);
    // Kafka requires both to fit into the delivery timeout.
    if (!isSet(ProducerConfig.LINGER_MS_CONFIG)
        && !isSet(ProducerConfig.REQUEST_TIMEOUT_MS_CONFIG)) {
      config.put(
          ProducerConfig.LINGER_MS_CONFIG,
          Math.min(EVENT_LINGER_MS, deliveryTimeout.toMillis() / 20));
    }
    if (!isSet(ProducerConfig.MAX_BLOCK_MS_CONFIG)) {
      config.put(
          ProducerConfig.MAX_BLOCK_MS_CONFIG,
          Math.max(MAX_BLOCK_MS, deliveryTimeout.toMillis() * 2 / 3));
    }
    return config;
  }

  /**
   * Like {@link #forProducer}, but transactional and allowed to block longer, for operator tools.
   * Replicas cannot read past an open transaction, so a killed tool blocks them until the
   * transaction timeout.
   */
  Map<String, Object> forTransactions(String id) {
    Map<String, Object> config = forProducer(TRANSACTION_TIMEOUT, MAX_REQUEST_BYTES);
    config.put(ProducerConfig.MAX_BLOCK_MS_CONFIG, OPERATOR_BLOCK_MS);
    config.put(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
    config.put(
        ProducerConfig.TRANSACTION_TIMEOUT_CONFIG, Math.toIntExact(TRANSACTION_TIMEOUT.toMillis()));
    return config;
  }

  /**
   * Derives the config of the producer for records that the broker is likely to reject. It has one
   * request in flight, because a rejected batch invalidates the sequence numbers of those behind
   * it.
   */
  public static Map<String, Object> forFallbackProducer(
      Map<String, Object> primary, String compression) {
    Map<String, Object> config = new HashMap<>(primary);
    config.put(ProducerConfig.COMPRESSION_TYPE_CONFIG, compression);
    config.put(ProducerConfig.MAX_IN_FLIGHT_REQUESTS_PER_CONNECTION, 1);
    return config;
  }

  private boolean isSet(String producerSetting) {
    return common.containsKey(producerSetting) || producer.containsKey(producerSetting);
  }

  Map<String, Object> forAdmin() {
    return configured(admin);
  }

  Map<String, Object> forConsumerAdmin(Duration timeout) {
    Map<String, Object> config = configured(consumer);
    config.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, (int) timeout.toMillis());
    config.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, (int) timeout.toMillis());
    return config;
  }

  /** The {@code compression.type} that the operator has set for the producers, if any. */
  public Optional<String> producerCompression() {
    return Optional.ofNullable(configured(producer).get(ProducerConfig.COMPRESSION_TYPE_CONFIG))
        .map(String::valueOf);
  }

  /** The operator's settings for one kind of client, with the reconnect backoff for SASL. */
  private Map<String, Object> configured(Map<String, String> overrides) {
    Map<String, Object> config = new HashMap<>(common);
    config.putAll(overrides);
    String protocol = String.valueOf(config.get(CommonClientConfigs.SECURITY_PROTOCOL_CONFIG));
    if (protocol.toUpperCase(Locale.ROOT).contains("SASL")
        && Collections.disjoint(config.keySet(), SASL_BACKOFF.keySet())) {
      config.putAll(SASL_BACKOFF);
    }
    return config;
  }

  public String bootstrapServers() {
    return String.valueOf(forAdmin().get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
  }

  /** The producers' {@code max.request.size}; the default if it is unset or not a number. */
  public int maxRequestBytes() {
    String setting = ProducerConfig.MAX_REQUEST_SIZE_CONFIG;
    String size = producer.getOrDefault(setting, common.getOrDefault(setting, ""));
    try {
      return Integer.parseInt(size.strip());
    } catch (NumberFormatException notGiven) {
      return MAX_REQUEST_BYTES; // the producer reports an invalid value
    }
  }

  /** The largest record that this relay can dead-letter together with its content. */
  public int maxRecordBytes() {
    return Math.clamp(
        Runtime.getRuntime().maxMemory() / RECORD_HEAP_DIVISOR,
        MIN_RECORD_BYTES,
        Math.max(MAX_DEAD_LETTER_BYTES, maxRequestBytes()) - HEADROOM_BYTES);
  }

  /** The largest record that an operator's tool reads; it must be able to read dead letters. */
  static int maxToolRecordBytes() {
    return Math.clamp(Runtime.getRuntime().maxMemory() / 4, MAX_DEAD_LETTER_BYTES, 1 << 30);
  }

  /**
   * One request gets three quarters of the delivery timeout, because a timeout fails every request
   * on the connection, and a second timeout on a slow cluster can cause a duplicate. The last
   * quarter allows one retry after a dead connection.
   */
  private static int requestTimeoutMs(Duration deliveryTimeout) {
    return Math.toIntExact((deliveryTimeout.toMillis() - 10L * LINGER_MS) * 3 / 4);
  }

  /** The consumer's client id, or an empty string if none is set. */
  public String consumerClientId() {
    return consumer.getOrDefault(CLIENT_ID_CONFIG, common.getOrDefault(CLIENT_ID_CONFIG, ""));
  }

  public KafkaSettings withConsumerClientId(String clientId) {
    Map<String, String> changed = new HashMap<>(consumer);
    changed.put(CLIENT_ID_CONFIG, clientId);
    return new KafkaSettings(common, changed, producer, admin, cluster);
  }
}
