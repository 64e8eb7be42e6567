package io.delayline.client.spring;

import io.delayline.client.DelayedRecordFactory;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.jspecify.annotations.Nullable;
import org.springframework.kafka.core.KafkaOperations;
import org.springframework.kafka.listener.ConsumerRecordRecoverer;
import org.springframework.kafka.listener.DeadLetterPublishingRecoverer;
import org.springframework.kafka.listener.ListenerExecutionFailedException;
import org.springframework.kafka.support.KafkaUtils;
import org.springframework.kafka.support.SendResult;
import org.springframework.util.Assert;

/**
 * Hands a listener's failed records to a retry policy of the relay. Thread-safe.
 *
 * <pre>{@code
 * var recoverer = new DelayedRetryRecoverer(bytes, new DelayedRecordFactory("delay"), "orders");
 * var errorHandler = new DefaultErrorHandler(recoverer, new FixedBackOff(0, 0));
 * }</pre>
 *
 * <p>The recoverer waits until the broker has acknowledged the retry. If the send fails, it throws,
 * and the container delivers the record again. A transactional template is supported.
 *
 * <p>The template serializes the key and the value that the consumer has deserialized. To keep a
 * record's bytes, consume with {@code ByteArrayDeserializer}, let a message converter read the
 * value, and pass a template with {@code ByteArraySerializer}. The recoverer logs a warning for the
 * first retry whose bytes may differ.
 */
public final class DelayedRetryRecoverer implements ConsumerRecordRecoverer {
  private final KafkaOperations<?, ?> template;
  private final DelayedRecordFactory records;
  private final String policy;
  private final UnaryOperator<String> retryTopic;
  private final AtomicBoolean hasWarned = new AtomicBoolean();

  /**
   * Creates a recoverer that returns each record to the topic and partition it came from.
   *
   * @param policy the name of a retry policy of the relay
   */
  public DelayedRetryRecoverer(
      KafkaOperations<?, ?> template, DelayedRecordFactory records, String policy) {
    this(template, records, policy, UnaryOperator.identity());
  }

  /**
   * Creates a recoverer whose retries go to a separate topic, so that other consumer groups do not
   * see them. The listener must also subscribe to that topic.
   */
  public DelayedRetryRecoverer(
      KafkaOperations<?, ?> template,
      DelayedRecordFactory records,
      String policy,
      String retryTopic) {
    this(template, records, policy, source -> retryTopic);
    Assert.hasText(retryTopic, "The retry topic must not be blank.");
  }

  private DelayedRetryRecoverer(
      KafkaOperations<?, ?> template,
      DelayedRecordFactory records,
      String policy,
      UnaryOperator<String> retryTopic) {
    Assert.hasText(policy, "The retry policy must not be blank.");
    this.template = Objects.requireNonNull(template, "template");
    this.records = Objects.requireNonNull(records, "records");
    this.policy = policy;
    this.retryTopic = retryTopic;
  }

  @Override
  public void accept(ConsumerRecord<?, ?> record, Exception exception) {
    ProducerRecord<?, ?> retry =
        records.retry(record, policy, unwrap(exception), retryTopic.apply(record.topic()));
    retry
        .headers()
        .remove(KafkaUtils.KEY_DESERIALIZER_EXCEPTION_HEADER)
        .remove(KafkaUtils.VALUE_DESERIALIZER_EXCEPTION_HEADER);
    if (!isPlain(record.value())) {
      warnOfChangedBytes(record); // before the send, which a template for bytes refuses
    }
    new RetryPublisher(retry).accept(record, exception);
  }

  /** Any other object lacks what its class cannot hold, such as a field that was added later. */
  private static boolean isPlain(@Nullable Object value) {
    return value == null
        || Stream.of(byte[].class, Bytes.class, ByteBuffer.class, String.class, Number.class)
            .anyMatch(type -> type.isInstance(value));
  }

  private void warnOfChangedBytes(ConsumerRecord<?, ?> record) {
    if (!hasWarned.getAndSet(true)) {
      System.getLogger(DelayedRetryRecoverer.class.getName())
          .log(
              System.Logger.Level.WARNING,
              "The retry of a record from "
                  + record.topic()
                  + " is serialized again, so it can lose fields or be encoded twice. To keep its"
                  + " bytes, consume keys and values with ByteArrayDeserializer, read the values"
                  + " with a message converter, and give DelayedRetryRecoverer a template with"
                  + " ByteArraySerializer. See \"Spring\" in Delayline's"
                  + " docs/developer/clients.md.");
    }
  }

  private static Throwable unwrap(Throwable failure) {
    return failure instanceof ListenerExecutionFailedException && failure.getCause() != null
        ? unwrap(failure.getCause())
        : failure;
  }

  /** Reuses Spring's handling of transactions, send timeouts and undeserializable records. */
  private final class RetryPublisher extends DeadLetterPublishingRecoverer {
    private static final int ANY_PARTITION = -1;

    private final ProducerRecord<?, ?> retry;

    RetryPublisher(ProducerRecord<?, ?> retry) {
      super(template, (record, exception) -> new TopicPartition(retry.topic(), ANY_PARTITION));
      this.retry = retry;
      setFailIfSendResultIsError(true);
    }

    @Override
    protected ProducerRecord<Object, Object> createProducerRecord(
        ConsumerRecord<?, ?> record,
        TopicPartition destination,
        Headers deadLetterHeaders,
        byte @Nullable [] rawKey,
        byte @Nullable [] rawValue) {
      return super.createProducerRecord(record, destination, retry.headers(), rawKey, rawValue);
    }

    /** The sizes reveal a JSON serializer that has quoted a text, or turned bytes into Base64. */
    @Override
    protected void verifySendResult(
        KafkaOperations<Object, Object> sender,
        ProducerRecord<Object, Object> sent,
        @Nullable CompletableFuture<SendResult<Object, Object>> result,
        ConsumerRecord<?, ?> failed) {
      super.verifySendResult(sender, sent, result, failed);
      // An application's test may mock the template, and complete the send without metadata.
      Optional<RecordMetadata> written =
          Optional.ofNullable(result)
              .map(CompletableFuture::join)
              .map(SendResult::getRecordMetadata);
      if (written.isPresent()
          && (differs(failed.serializedKeySize(), written.get().serializedKeySize())
              || differs(failed.serializedValueSize(), written.get().serializedValueSize()))) {
        warnOfChangedBytes(failed);
      }
    }

    private static boolean differs(int consumedSize, int writtenSize) {
      return consumedSize != ConsumerRecord.NULL_SIZE && consumedSize != writtenSize;
    }
  }
}
