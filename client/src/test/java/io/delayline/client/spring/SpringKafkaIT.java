package io.delayline.client.spring;

import static io.delayline.client.RunningRelay.POLICY;
import static io.delayline.client.RunningRelay.RECORDS;
import static io.delayline.client.RunningRelay.read;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.delayline.client.DelayedHeaders;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.RunningRelay;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.kafka.KafkaException;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.kafka.support.serializer.DelegatingByTypeSerializer;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.messaging.handler.annotation.Header;
import org.springframework.messaging.support.MessageBuilder;
import org.springframework.util.backoff.FixedBackOff;

class SpringKafkaIT {
  private final String topic = RunningRelay.createTopic();
  private final String key = UUID.randomUUID().toString();
  private final Listener listener = new Listener();

  @AutoClose("destroy")
  private final DefaultKafkaProducerFactory<String, Object> producers =
      new DefaultKafkaProducerFactory<>(
          RunningRelay.config(),
          new StringSerializer(),
          new DelegatingByTypeSerializer(
              Map.of(
                  String.class, new StringSerializer(), byte[].class, new ByteArraySerializer())));

  private final KafkaTemplate<String, Object> template = new KafkaTemplate<>(producers);

  @AutoClose
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  @EnableKafka
  static class Application {}

  static class Listener {
    final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    volatile @Nullable Long dueAsLong;

    @KafkaListener(topics = "#{@topic}")
    void handle(
        ConsumerRecord<String, String> record,
        @Header(name = "delayed-until", required = false) @Nullable Long due) {
      dueAsLong = due;
      int attempt = DelayedHeaders.of(record.headers()).attempt();
      received.add(record.value() + " #" + attempt + " on " + record.partition());
      if (record.value().equals("bad")) {
        throw new IllegalStateException("boom " + attempt);
      }
    }

    @Nullable String next() throws InterruptedException {
      return received.poll(RunningRelay.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }
  }

  @Test
  void retriesOnTheSamePartitionWithoutBlockingIt() throws Exception {
    template.send(topic, 3, key, "bad").get();
    template.send(topic, 3, key, "good").get();

    listen(new StringDeserializer());

    assertThat(Arrays.asList(listener.next(), listener.next(), listener.next(), listener.next()))
        .containsExactly("bad #0 on 3", "good #0 on 3", "bad #1 on 3", "bad #2 on 3");
    DelayedHeaders deadLetter = DelayedHeaders.of(read("delay.dlt", key, 1).get(0).headers());
    assertThat(deadLetter.errorCode()).contains("RETRIES_EXHAUSTED");
    assertThat(deadLetter.firstFailure()).contains("java.lang.IllegalStateException: boom 0");
  }

  @Test
  void retriesTheOriginalBytesAfterADeserializationFailure() throws Exception {
    template.send(topic, 1, key, "good").get();
    AtomicBoolean available = new AtomicBoolean();

    listen((source, bytes) -> {
      if (!available.getAndSet(true)) {
        throw new IllegalStateException("The schema registry is down.");
      }
      return new String(bytes, UTF_8);
    });

    assertThat(listener.next()).isEqualTo("good #1 on 1");
  }

  @Test
  void retriesToASeparateTopicWithATransactionalTemplate() {
    producers.setTransactionIdPrefix(key);

    new DelayedRetryRecoverer(new KafkaTemplate<>(producers), RECORDS, POLICY, topic)
        .accept(new ConsumerRecord<>("shared", 99, 0, key, "value"), new Exception("boom"));

    assertThat(read(topic, key, 1).get(0).value()).isEqualTo("value");
  }

  @Test
  void warnsOnlyIfTheTemplateChangesAText() throws Exception {
    template.send(topic, key, "value").get();
    var failed = read(topic, key, 1).get(0);
    Serializer<String> quoting = (target, text) -> ('"' + text + '"').getBytes(UTF_8);
    var text = new StringSerializer();
    try (var log = new RecovererLog()) {
      for (var serializers :
          List.of(List.of(text, text), List.of(quoting, text), List.of(text, quoting))) {
        var factory =
            new DefaultKafkaProducerFactory<>(
                RunningRelay.config(), serializers.get(0), serializers.get(1));
        log.warnings().clear();

        new DelayedRetryRecoverer(new KafkaTemplate<>(factory), RECORDS, POLICY)
            .accept(failed, new Exception("boom"));

        factory.destroy();
        assertThat(log.warnings()).hasSize(serializers.contains(quoting) ? 1 : 0);
      }
    }
  }

  @Test
  void warnsOfAnObjectWhateverItsSize() {
    Serializer<Object> json = (target, value) -> "{}".getBytes(UTF_8);
    producers.setValueSerializer(json);
    try (var log = new RecovererLog()) {
      new DelayedRetryRecoverer(template, RECORDS, POLICY)
          .accept(new ConsumerRecord<>(topic, 0, 0, key, Map.of()), new Exception("boom"));

      assertThat(log.warnings()).hasSize(1);
    }
  }

  @Test
  void throwsIfTheBrokerRejectsTheRetry() {
    producers.updateConfigs(Map.of("max.request.size", 10_000_000));
    var tooLarge = new ConsumerRecord<>(topic, 0, 0, key, new byte[5_000_000]);
    var recoverer =
        new DelayedRetryRecoverer(
            template, new DelayedRecordFactory(RunningRelay.createTopic()), POLICY);

    assertThatThrownBy(() -> recoverer.accept(tooLarge, new Exception("boom")))
        .isInstanceOf(KafkaException.class)
        .hasRootCauseInstanceOf(RecordTooLargeException.class);
  }

  @Test
  void hasTheTwoDocumentedHeaderTraps() throws Exception {
    UUID id = UUID.randomUUID();
    for (Object header : List.of(id, id.toString())) {
      template
          .send(
              MessageBuilder.withPayload("good")
                  .setHeader(KafkaHeaders.TOPIC, "delay")
                  .setHeader(KafkaHeaders.KEY, key)
                  .setHeader("delay-topic", topic)
                  .setHeader("delay-until", "1700000000000")
                  .setHeader("delay-id", header)
                  .build())
          .get();
    }

    listen(new StringDeserializer());

    assertThat(listener.next()).startsWith("good");
    assertThat(listener.dueAsLong).isEqualTo(ByteBuffer.wrap("17000000".getBytes(UTF_8)).getLong());
    assertThat(DelayedHeaders.of(read(topic, key, 1).get(0)).id()).contains(id.toString());
    var deadLetter = read("delay.dlt", key, 1).get(0);
    assertThat(DelayedHeaders.of(deadLetter).errorCode()).contains("BAD_ID");
    assertThat(deadLetter.headers().lastHeader("delay-id").value())
        .isEqualTo(new ObjectMapper().writeValueAsBytes(id));
  }

  private void listen(Deserializer<String> values) {
    var containers = new ConcurrentKafkaListenerContainerFactory<String, String>();
    containers.setConsumerFactory(
        new DefaultKafkaConsumerFactory<>(
            RunningRelay.config(),
            new StringDeserializer(),
            new ErrorHandlingDeserializer<>(values)));
    containers.setCommonErrorHandler(
        new DefaultErrorHandler(
            new DelayedRetryRecoverer(template, RECORDS, POLICY), new FixedBackOff(0, 0)));
    context.getBeanFactory().registerSingleton("kafkaListenerContainerFactory", containers);
    context.getBeanFactory().registerSingleton("topic", topic);
    context.register(Application.class);
    context.registerBean(Listener.class, () -> listener);
    context.refresh();
  }
}
