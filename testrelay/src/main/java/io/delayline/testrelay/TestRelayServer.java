package io.delayline.testrelay;

import com.sun.net.httpserver.HttpServer;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.TopicSetup;
import io.delayline.adapter.kafka.admin.TopicSetupOptions;
import io.delayline.adapter.kafka.producer.KafkaDeadLetterSink;
import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.adapter.kafka.producer.KafkaEventSink;
import io.delayline.adapter.kafka.producer.KafkaTopicMetadata;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.app.KafkaAdapters;
import io.delayline.config.Config;
import io.delayline.feature.events.EventSink;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.TopicSpec;
import io.delayline.runtime.ConfigurationException;
import io.delayline.runtime.RateLimitedLogger;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** A running test relay: its Kafka clients and its HTTP server. */
public final class TestRelayServer implements AutoCloseable {
  private static final long PRODUCER_BUFFER_BYTES = 32 << 20;

  private final Deque<Runnable> closeActions = new ConcurrentLinkedDeque<>();
  private final Config config;
  private final KafkaSettings kafka;
  private final HttpServer http;
  private final InetAddress bindAddress;
  private final TestRelay relay;

  /**
   * Checks the cluster, creates the missing topics and starts to answer requests. Call {@link #run}
   * next.
   *
   * @param targets target topics to create as well
   * @throws ConfigurationException if the address is in use, Kafka is unavailable, or a real relay
   *     uses the cluster
   */
  public TestRelayServer(
      Config config,
      InetSocketAddress address,
      List<TopicSpec> targets,
      Consumer<String> warnings) {
    this.config = config;
    kafka = KafkaAdapters.settings(config);
    bindAddress = address.getAddress();
    http = bind(address);
    closeActions.push(() -> http.stop(0));
    try {
      relay = connect(targets, new RateLimitedLogger(System::nanoTime, warnings));
    } catch (RuntimeException e) {
      close();
      throw e instanceof ServiceUnavailableException
          ? new ConfigurationException(String.valueOf(e.getMessage()), e)
          : e;
    }
    http.createContext("/", new TestRelayRoutes(relay));
    http.setExecutor(Thread::startVirtualThread);
    http.start();
  }

  private static HttpServer bind(InetSocketAddress address) {
    // Without this, delayed TCP acknowledgements add 40 ms to every reading of the clock.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    try {
      return HttpServer.create(address, 0);
    } catch (IOException e) {
      throw new ConfigurationException(
          "The test relay cannot listen on %s port %d: %s. Choose another --port or --bind."
              .formatted(address.getHostString(), address.getPort(), e.getMessage()),
          e);
    }
  }

  /** Opens the clients in the background, because loading their classes is most of a start. */
  private TestRelay connect(List<TopicSpec> targets, RateLimitedLogger warnings) {
    // SLF4J prints a warning if a second thread logs while it initializes.
    var _ = LoggerFactory.getILoggerFactory();
    try (ExecutorService background = Executors.newCachedThreadPool()) {
      var ports = CompletableFuture.supplyAsync(this::openProducers, background);
      // This client comes before the next, because its errors name the setting that is wrong.
      TopicSetup setup = TopicSetup.open(kafka, TestCluster.TIMEOUT);
      closeActions.push(setup::close);
      var cluster = new TestCluster(config.topics(), kafka);
      closeActions.push(cluster::close);
      cluster.requireReachable();
      var reader = CompletableFuture.supplyAsync(this::openReader, background);
      cluster.requireNoRealRelay();
      createTopics(setup, targets);
      return new TestRelay(config, cluster, reader.join(), ports.join(), warnings);
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  private DelayTopicReader openReader() {
    var consumer = OperatorClients.consumer(kafka);
    closeActions.push(consumer::close);
    var clock = new TestClock(InstantSource.system());
    return new DelayTopicReader(consumer, clock, bindAddress.isLoopbackAddress());
  }

  /** With one partition, the records of a delay topic have one order whatever their keys are. */
  private void createTopics(TopicSetup setup, List<TopicSpec> targets) {
    setup.run(KafkaAdapters.ownTopics(config), withPartitions(1));
    for (TopicSpec target : targets) {
      setup.createPlain(target.name(), withPartitions(target.partitions()));
    }
  }

  private static TopicSetupOptions withPartitions(int count) {
    TopicSetupOptions defaults = TopicSetupOptions.defaults();
    return new TopicSetupOptions(
        count, count, defaults.replication(), defaults.maxMessageBytes(), Map.of(), false);
  }

  private OutputPorts openProducers() {
    Duration timeout = config.kafka().deliveryTimeout();
    RecordSender targets =
        closeLater(RecordSender.forTargets(kafka, timeout, PRODUCER_BUFFER_BYTES));
    RecordSender deadLetters =
        closeLater(RecordSender.forDeadLetters(kafka, timeout, PRODUCER_BUFFER_BYTES));
    EventSink events =
        config
            .cancellation()
            .eventsTopic()
            .<EventSink>map(topic ->
                new KafkaEventSink(
                    closeLater(RecordSender.forEvents(kafka, timeout, PRODUCER_BUFFER_BYTES)),
                    topic))
            .orElse(EventSink.NONE);
    KafkaTopicMetadata topics = KafkaTopicMetadata.open(kafka, targets);
    closeActions.push(topics::close);
    return new OutputPorts(
        new KafkaEmitter(targets, config.kafka().partitioners()),
        new KafkaDeadLetterSink(deadLetters, config.topics().inOrder()),
        events,
        topics);
  }

  private RecordSender closeLater(RecordSender sender) {
    closeActions.push(() -> sender.close(Duration.ZERO));
    return sender;
  }

  /** Returns the address for a client on this machine. */
  public URI uri() {
    String host = bindAddress.isAnyLocalAddress() ? "localhost" : bindAddress.getHostAddress();
    return URI.create(
        "http://%s:%d"
            .formatted(host.contains(":") ? "[" + host + "]" : host, http.getAddress().getPort()));
  }

  /** Delivers messages in real time until the thread is interrupted. */
  public void run() throws InterruptedException {
    while (true) {
      relay.runOnce();
    }
  }

  /** Call this only while {@link #run} is not running. */
  @Override
  public void close() {
    while (!closeActions.isEmpty()) {
      closeActions.pop().run();
    }
  }
}
