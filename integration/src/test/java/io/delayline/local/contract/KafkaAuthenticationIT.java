package io.delayline.local.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.adapter.kafka.OperatorClients;
import io.delayline.adapter.kafka.admin.OwnTopics;
import io.delayline.adapter.kafka.admin.TopicValidationReport;
import io.delayline.adapter.kafka.admin.TopicValidator;
import io.delayline.adapter.kafka.producer.KafkaEmitter;
import io.delayline.adapter.kafka.producer.RecordSender;
import io.delayline.local.BrokerOptions;
import io.delayline.local.KafkaBroker;
import io.delayline.local.Ports;
import io.delayline.local.Timing;
import io.delayline.local.Topics;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.EmitterContract;
import io.delayline.runtime.AccessRejectedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.security.auth.callback.Callback;
import javax.security.auth.callback.UnsupportedCallbackException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallback;
import org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Runs each kind of client against a real broker that rejects authentications as MSK does. */
@Tag("slow")
@Execution(ExecutionMode.SAME_THREAD)
class KafkaAuthenticationIT {
  private static final String TOO_MANY = "[446c81dc]: Too many connects";
  private static final String DENIED = "[446c81dc]: Access denied";
  private static final String TOPIC = "orders";
  private static final String LOGIN =
      "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required"
          + " unsecuredLoginStringClaim_sub=\"relay\";";
  private static final AtomicInteger REJECTIONS_LEFT = new AtomicInteger();

  @TempDir private static Path data;
  private static volatile String error = "";
  private static KafkaBroker broker;
  private static KafkaSettings settings;

  /**
   * The broker's token validator. It can choose the error text, unlike those of PLAIN and SCRAM.
   */
  public static final class RejectingValidator
      extends OAuthBearerUnsecuredValidatorCallbackHandler {
    @Override
    public void handle(Callback[] callbacks) throws UnsupportedCallbackException {
      if (callbacks[0] instanceof OAuthBearerValidatorCallback token
          && REJECTIONS_LEFT.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        token.error(error, null, null);
      } else {
        super.handle(callbacks);
      }
    }
  }

  @BeforeAll
  static void start() {
    int plain = Ports.free();
    String controller = Ports.HOST + ":" + Ports.free();
    String sasl = Ports.HOST + ":" + Ports.free();
    String listeners = "PLAINTEXT://" + Ports.HOST + ":" + plain + ",SASL://" + sasl;
    var properties =
        Map.of(
            "listeners",
            listeners + ",CONTROLLER://" + controller,
            "advertised.listeners",
            listeners,
            "controller.quorum.voters",
            "1@" + controller,
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,SASL:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT",
            "sasl.enabled.mechanisms",
            "OAUTHBEARER",
            "listener.name.sasl.oauthbearer.sasl.jaas.config",
            LOGIN,
            "listener.name.sasl.oauthbearer.sasl.server.callback.handler.class",
            RejectingValidator.class.getName());
    broker = KafkaBroker.start(data, new BrokerOptions(plain, 0, properties));
    new Topics(broker.bootstrap()).create(List.of(TOPIC), 1, Map.of());
    var common =
        Map.of(
            "bootstrap.servers",
            sasl,
            "security.protocol",
            "SASL_PLAINTEXT",
            "sasl.mechanism",
            "OAUTHBEARER",
            "sasl.jaas.config",
            LOGIN);
    settings = new KafkaSettings(common, Map.of(), Map.of(), Map.of());
  }

  @AfterAll
  static void stop() {
    broker.close();
  }

  @Test
  void anAdminRequestOutlastsItsTimeoutWhileConnectionsAreLimited() {
    reject(3, TOO_MANY);

    assertThat(validate(Duration.ofSeconds(2)).found()).isNotEmpty();
    assertThat(REJECTIONS_LEFT).hasValue(0);
  }

  @Test
  void wrongCredentialsFailAnAdminRequestAtOnce() {
    reject(1, DENIED);

    assertThatThrownBy(() -> validate(Duration.ofSeconds(20)))
        .isInstanceOf(AccessRejectedException.class)
        .hasMessageContainingAll("Access denied", "DELAYLINE_KAFKA_SASL_");
  }

  @Test
  void theClientsOfCommandsReconnect() throws Exception {
    reject(0, TOO_MANY);
    try (var consumer = OperatorClients.consumer(settings)) {
      reject(2, TOO_MANY);
      assertThat(consumer.partitionsFor(TOPIC)).hasSize(1);
    }
    try (var producer = OperatorClients.producer(settings)) {
      reject(2, TOO_MANY);
      assertThat(producer.send(new ProducerRecord<>(TOPIC, new byte[1])).get().hasOffset())
          .isTrue();
    }
    assertThat(REJECTIONS_LEFT).hasValue(0);
  }

  @Test
  void aProducerSendsAfterItsFirstConnectionWasLimited() {
    assertSendsAfter(TOO_MANY);
  }

  /** Such a producer never gets its producer id, and a prefetch is the only call that notices. */
  @Test
  void aProducerIsReplacedAfterItsFirstConnectionWasDenied() {
    assertSendsAfter(DENIED);
  }

  private static void assertSendsAfter(String rejection) {
    reject(1, rejection);
    RecordSender sender = RecordSender.forTargets(settings, Duration.ofSeconds(4), 1 << 20);
    try {
      KafkaEmitter emitter = new KafkaEmitter(sender);
      Awaitility.await().atMost(Timing.TIMEOUT).until(() -> REJECTIONS_LEFT.get() == 0);
      emitter.prefetchMetadata(TOPIC);
      var source =
          new SourceRecord(
              new RecordOrigin("delay", 0, 0), Instant.EPOCH, null, new byte[1], List.of());
      var message =
          new DelayedMessage(
              source, new DeliveryTarget(TOPIC, null), new MessageId("id", Instant.EPOCH));
      Awaitility.await()
          .pollDelay(Duration.ofMillis(500))
          .atMost(Timing.TIMEOUT)
          .untilAsserted(() -> {
            var outcome = new CompletableFuture<SendOutcome>();
            EmitterContract.emit(emitter, message, outcome::complete);
            assertThat(outcome.get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
          });
    } finally {
      sender.close(Duration.ZERO);
    }
  }

  private static TopicValidationReport validate(Duration timeout) {
    try (TopicValidator validator = TopicValidator.open(settings, timeout)) {
      var names = new TreeMap<>(Map.of(TOPIC, TOPIC));
      Duration week = Duration.ofDays(7);
      return validator.run(new OwnTopics(names, Set.of(), Optional.empty(), week, week));
    }
  }

  private static void reject(int connections, String text) {
    error = text;
    REJECTIONS_LEFT.set(connections);
  }
}
