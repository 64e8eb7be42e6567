package io.delayline.local.emulator;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.delayline.local.AwsApi;
import io.delayline.local.Ports;
import io.delayline.local.WorldOptions;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.elasticmq.NodeAddress;
import org.elasticmq.rest.sqs.SQSRestServer;
import org.elasticmq.rest.sqs.SQSRestServerBuilder;
import org.jspecify.annotations.Nullable;
import scala.concurrent.Await;
import scala.concurrent.duration.FiniteDuration;

/**
 * Runs ElasticMQ, an in-memory SQS emulator, in this JVM with SQS limits enforced. It keeps its
 * port and messages across {@link #stop()} and {@link #start()}, both of which are idempotent.
 *
 * <p>{@code SqsEmulatorIT} records the differences from SQS. Not thread-safe.
 */
public final class SqsEmulator implements AwsApi {
  /** Region of the queue URLs and ARNs. */
  public static final String REGION = "eu-central-1";

  private static final FiniteDuration CLOSE_TIMEOUT = FiniteDuration.create(10, TimeUnit.SECONDS);

  private final int port;
  private final Duration startTimeout;
  private final ActorSystem actors;
  private final ActorRef queues;
  private @Nullable SQSRestServer server;

  private SqsEmulator(int port, Duration startTimeout) {
    this.port = port;
    this.startTimeout = startTimeout;
    ClassLoader loader = SqsEmulator.class.getClassLoader();
    Config quiet =
        ConfigFactory.parseString(
            "pekko.loglevel = WARNING, pekko.coordinated-shutdown.run-by-jvm-shutdown-hook = off,"
                + " pekko.scheduler.implementation = "
                + PekkoMinimumDelayScheduler.class.getName());
    this.actors = ActorSystem.create("sqs", quiet.withFallback(ConfigFactory.load(loader)), loader);
    this.queues =
        actors.actorOf(
            Props.create(ElasticMqQueueManager.class, ElasticMqQueueManager::new), "queues");
  }

  /**
   * Starts the emulator and waits until it listens.
   *
   * @param port 0 picks a free port
   */
  public static SqsEmulator start(int port) {
    return start(port, WorldOptions.START_TIMEOUT);
  }

  /** Like {@link #start(int)}, with another timeout. */
  public static SqsEmulator start(int port, Duration timeout) {
    SqsEmulator started = new SqsEmulator(port == 0 ? Ports.free() : port, timeout);
    try {
      started.start();
      return started;
    } catch (RuntimeException e) {
      started.close();
      throw new IllegalStateException(
          "The SQS emulator did not start on " + Ports.HOST + ":" + port, e);
    }
  }

  @Override
  public URI endpoint() {
    return URI.create("http://" + Ports.HOST + ":" + port);
  }

  @Override
  public void start() {
    if (server != null) {
      return;
    }
    SQSRestServer starting =
        SQSRestServerBuilder.withActorSystem(actors)
            .withQueueManagerActor(queues)
            .withInterface(Ports.HOST)
            .withPort(port)
            .withServerAddress(new NodeAddress("http", Ports.HOST, port, ""))
            .withSQSLimits(ElasticMqLimits.STRICT)
            .withAWSRegion(REGION)
            .start();
    try {
      Await.ready(
          starting.startFuture(),
          FiniteDuration.create(startTimeout.toMillis(), TimeUnit.MILLISECONDS));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted while the SQS emulator started", e);
    } catch (TimeoutException e) {
      throw new IllegalStateException("The SQS emulator did not start within " + startTimeout, e);
    }
    starting.waitUntilStarted(); // Throws the cause of a failure.
    server = starting;
  }

  /** Stops serving. Delays and visibility timeouts keep running. */
  @Override
  public void stop() {
    if (server == null) {
      return;
    }
    server.stopAndWait();
    server = null;
  }

  @Override
  public void close() {
    stop();
    try {
      Await.ready(actors.terminate(), CLOSE_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (TimeoutException e) {
      throw new IllegalStateException("The SQS emulator did not stop within " + CLOSE_TIMEOUT, e);
    }
  }
}
