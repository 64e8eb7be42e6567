package io.delayline.client.spring;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.client.DelayedHeaders;
import io.delayline.client.DelayedRecordFactory;
import io.delayline.client.RunningRelay;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafka;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.core.ProducerFactory;
import org.springframework.kafka.listener.DefaultErrorHandler;
import org.springframework.kafka.support.converter.ByteArrayJsonMessageConverter;
import org.springframework.kafka.support.serializer.ErrorHandlingDeserializer;
import org.springframework.kafka.support.serializer.JsonDeserializer;
import org.springframework.kafka.support.serializer.JsonSerializer;
import org.springframework.util.backoff.FixedBackOff;

/** Runs the manual's error handler in an application whose own producer writes JSON. */
@SuppressWarnings("removal") // Only the classes for Jackson 2 are in both Spring Kafka 3 and 4.
class JsonRetryIT {
  private static final String WITH_UNKNOWN_FIELD = "{ \"number\": 42, \"gift\": true }";

  private final String topic = RunningRelay.createTopic();

  /** This test writes and reads each character as one byte, so the key is not valid UTF-8. */
  private final String key = UUID.randomUUID() + "\u00ff";

  private final Listener listener = new Listener();

  @AutoClose
  private final AnnotationConfigApplicationContext context =
      new AnnotationConfigApplicationContext();

  @AutoClose private final RecovererLog log = new RecovererLog();

  record Order(int number) {}

  static class Listener {
    final Set<Order> received = ConcurrentHashMap.newKeySet();

    @KafkaListener(topics = "#{@topic}")
    void handle(Order order) {
      received.add(order);
      throw new IllegalStateException("boom");
    }
  }

  @EnableKafka
  static class Manual {
    @Bean
    DefaultErrorHandler errorHandler(ProducerFactory<?, ?> producers) {
      var raw = new ByteArraySerializer();
      var settings = producers.getConfigurationProperties();
      var bytes = new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(settings, raw, raw));
      var recoverer = new DelayedRetryRecoverer(bytes, new DelayedRecordFactory("delay"), "orders");
      return new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
    }
  }

  @EnableKafka
  static class FormerManual {
    @Bean
    DefaultErrorHandler errorHandler(KafkaTemplate<?, ?> template) {
      var recoverer =
          new DelayedRetryRecoverer(template, new DelayedRecordFactory("delay"), "orders");
      return new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
    }
  }

  @Test
  void runsTheCodeThatTheManualShows() throws Exception {
    Matcher block =
        Pattern.compile("```java\n(@Bean\nDefaultErrorHandler[^`]*)```")
            .matcher(Files.readString(Path.of("../docs/developer/clients.md")));

    assertThat(block.find()).isTrue();
    assertThat(
            Files.readString(Path.of("src/test/java/io/delayline/client/spring/JsonRetryIT.java")))
        .containsIgnoringWhitespaces("class Manual {" + block.group(1));
  }

  @Test
  void keepsAFieldThatTheClassLacks() throws Exception {
    start(Manual.class, new ByteArrayDeserializer(), new ByteArrayDeserializer());

    assertKeepsBytes(WITH_UNKNOWN_FIELD);
    assertThat(listener.received).containsExactly(new Order(42));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void keepsAnUnreadableValue(boolean failsInDeserializer) throws Exception {
    Deserializer<?> values = failsInDeserializer ? orders() : new ByteArrayDeserializer();
    start(Manual.class, new ByteArrayDeserializer(), values);

    assertKeepsBytes("not JSON \u00ff");
    assertThat(listener.received).isEmpty();
  }

  @Test
  void theFormerErrorHandlerStillRetriesAndLogsTheFixOnce() throws Exception {
    start(FormerManual.class, new StringDeserializer(), orders());
    send(topic, WITH_UNKNOWN_FIELD);

    assertThat(DelayedHeaders.of(RunningRelay.read("delay.dlt", topic, 1).get(0)).errorCode())
        .contains("RETRIES_EXHAUSTED");
    assertThat(RunningRelay.read(topic, topic, 3))
        .map(ConsumerRecord::value)
        .containsExactly(WITH_UNKNOWN_FIELD, "{\"number\":42}", "{\"number\":42}");
    assertThat(log.warnings()).singleElement().asString().contains("ByteArrayDeserializer");
  }

  private void assertKeepsBytes(String value) throws Exception {
    send(key, value);

    for (var source : Map.of(topic, 3, "delay.dlt", 1).entrySet()) {
      assertThat(RunningRelay.readLatin1(source.getKey(), key, source.getValue()))
          .map(ConsumerRecord::value)
          .containsOnly(value);
    }
    assertThat(log.warnings()).isEmpty();
  }

  private void send(String recordKey, String value) throws Exception {
    var raw = new ByteArraySerializer();
    try (var producer = new KafkaProducer<>(RunningRelay.config(), raw, raw)) {
      byte[] keyBytes = recordKey.getBytes(ISO_8859_1);
      producer.send(new ProducerRecord<>(topic, keyBytes, value.getBytes(ISO_8859_1))).get();
    }
  }

  private static Deserializer<Order> orders() {
    return new ErrorHandlingDeserializer<>(new JsonDeserializer<>(Order.class, false));
  }

  /** Declares the beans that Spring Boot would. */
  private <K, V> void start(Class<?> errorHandler, Deserializer<K> keys, Deserializer<V> values) {
    Map<String, Object> settings = RunningRelay.config();
    settings.put("value.serializer", JsonSerializer.class);
    var producers = new DefaultKafkaProducerFactory<>(settings);
    context.registerBean(ProducerFactory.class, () -> producers);
    context.registerBean(KafkaTemplate.class, () -> new KafkaTemplate<>(producers));
    context.registerBean(
        "kafkaListenerContainerFactory",
        ConcurrentKafkaListenerContainerFactory.class,
        () -> {
          var containers = new ConcurrentKafkaListenerContainerFactory<K, V>();
          containers.setConsumerFactory(new DefaultKafkaConsumerFactory<>(settings, keys, values));
          containers.setCommonErrorHandler(context.getBean(DefaultErrorHandler.class));
          if (errorHandler == Manual.class) {
            containers.setRecordMessageConverter(new ByteArrayJsonMessageConverter());
          }
          return containers;
        });
    context.getBeanFactory().registerSingleton("topic", topic);
    context.register(errorHandler);
    context.registerBean(Listener.class, () -> listener);
    context.refresh();
  }
}
