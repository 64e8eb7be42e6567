package io.delayline.client;

import static io.delayline.client.RelayHeaders.NOW;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.TextNode;
import io.delayline.model.DelayedMessage;
import io.delayline.model.MessageId;
import io.delayline.model.RetryPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs consumers that store keys, and passes their retries through the relay's header code. */
class MessageKeyContractTest {
  private static final String FIRST_KEY = "delayed-first-key";
  private static final RetryPolicy POLICY =
      new RetryPolicy(Collections.nCopies(4, Duration.ofSeconds(5)), 0, Optional.empty());

  private final RelayHeaders relay = new RelayHeaders(POLICY).withIdIndex();
  private final DelayedRecordFactory records = new DelayedRecordFactory("delay");
  private final ProducerRecord<String, String> order =
      new ProducerRecord<>("orders", "key", "value");
  private final ProducerRecord<String, String> orderWithId =
      records.delay(order, Schedule.at(NOW).withId("7"));

  static Stream<Arguments> copiesFailuresAndRetryTopics() {
    return Stream.of(1, 2)
        .flatMap(copies ->
            Stream.of(0, 1, 3)
                .flatMap(failures ->
                    Stream.of("orders", "own").map(to -> Arguments.of(copies, failures, to))));
  }

  @ParameterizedTest
  @MethodSource("copiesFailuresAndRetryTopics")
  void theDatabaseRecipeHandlesAMessageOnce(int copies, int failures, String retryTopic) {
    for (var sent : List.of(orderWithId, records.delay(order, NOW))) {
      var deliveries = Collections.nCopies(copies, relay.deliver(sent));

      assertThat(handledByRecipe(deliveries, failures, retryTopic)).isOne();
    }
  }

  @ParameterizedTest
  @MethodSource("copiesFailuresAndRetryTopics")
  void aConsumerThatAlsoStoresTheDeliveryKeyOfAFailureHandlesAMessageOnce(
      int copies, int failures, String retryTopic) {
    var deliveries = Collections.nCopies(copies, relay.deliver(orderWithId));

    assertThat(handled(deliveries, failures, retryTopic, DuplicateFilter::keyOf, true)).isOne();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders", "own"})
  void aRetryThatIsSentAgainAfterARebalanceIsHandledOnce(String retryTopic) {
    var failed = relay.deliver(orderWithId);
    var retries = List.of(retried(failed, retryTopic), retried(failed, retryTopic));

    assertThat(handledByRecipe(retries, 1, retryTopic)).isOne();
  }

  @Test
  void twoOccurrencesThatFailTogetherAreBothHandled() {
    Schedule hourly = Schedule.every(Duration.ofHours(1)).withId("7");
    DelayedMessage first = relay.message(records.delay(order, hourly));
    var nextId = new MessageId("7", first.due().plusSeconds(3600));
    var second = new DelayedMessage(first.source(), first.target(), nextId);
    var deliveries =
        List.of(
            relay.deliver(first),
            relay.deliver(second),
            relay.deliver(first),
            relay.deliver(second));

    assertThat(handledByRecipe(deliveries, 4, "orders")).isEqualTo(2);
  }

  @Test
  void aRetryWithoutAReadableHeaderHasItsDeliveryKey() {
    var retry = retried(relay.deliver(orderWithId), "orders");
    Optional<String> own = DuplicateFilter.keyOf(retry);

    retry.headers().remove(FIRST_KEY);
    assertThat(DuplicateFilter.messageKeyOf(retry)).isPresent().isEqualTo(own);
    assertThat(DuplicateFilter.messageKeyOf(retried(retry, "orders"))).isEqualTo(own);
    for (String unreadable : List.of("", "null")) {
      retry.headers().add(FIRST_KEY, unreadable.getBytes(UTF_8));
      assertThat(DuplicateFilter.messageKeyOf(retry)).isEqualTo(own);
    }
  }

  @Test
  void theRetriesOfRecordsThatWereForwardedFromOneRetryAreAllHandled() {
    var output = copy("items", retried(relay.deliver(orderWithId), "orders"));

    assertThat(DuplicateFilter.messageKeyOf(output)).isEmpty();
    assertThat(retried(output, "items").headers().lastHeader(FIRST_KEY)).isNull();
    assertThat(handledByRecipe(List.of(output, output, output), 3, "items")).isEqualTo(3);
  }

  @Test
  void aNewMessageWithTheHeadersOfARetryHasItsOwnKey() {
    var retry = retried(relay.deliver(orderWithId), "orders");
    var followUp = new ProducerRecord<>("orders", null, "key", "value", retry.headers());
    var delivered = relay.deliver(records.delay(followUp, Schedule.at(NOW).withId("8")));
    String own = "orders//8@" + NOW.toEpochMilli();

    assertThat(delivered.headers().lastHeader(FIRST_KEY)).isNotNull();
    assertThat(DuplicateFilter.messageKeyOf(delivered)).contains(own);
    assertThat(retried(delivered, "orders").headers().headers(FIRST_KEY))
        .map(header -> new String(header.value(), UTF_8))
        .containsExactly(own);
  }

  @Test
  void aDeadLetterDoesNotHaveTheKeyOfItsMessage() {
    var letter = copy("orders.dlt", retried(relay.deliver(orderWithId), "orders"));
    letter.headers().add("delayed-error", "RETRIES_EXHAUSTED".getBytes(UTF_8));

    assertThat(DuplicateFilter.messageKeyOf(letter))
        .isEqualTo(DuplicateFilter.keyOf(letter))
        .hasValueSatisfying(key -> assertThat(key).startsWith("orders.dlt/"));
  }

  @Test
  void theKeySurvivesAFrameworkThatRenamesAndQuotesHeaders() {
    var first = relay.deliver(records.delay(order, Schedule.at(NOW).withId("a\"b\nü")));
    var rewritten = new ConsumerRecord<>("orders", 3, 0, "key", "value");
    for (var header : retried(first, "orders").headers()) {
      String json = new TextNode(new String(header.value(), UTF_8)).toString();
      String name = header.key().toUpperCase(Locale.ROOT).replace('-', '_');
      rewritten.headers().add(name, json.getBytes(UTF_8));
    }
    var second = retried(rewritten, "orders");

    assertThat(List.of(rewritten, second))
        .map(DuplicateFilter::messageKeyOf)
        .containsOnly(DuplicateFilter.keyOf(first));
    assertThat(second.headers().lastHeader("DELAYED_FIRST_KEY")).isNull();
  }

  private int handledByRecipe(
      List<ConsumerRecord<String, String>> deliveries, int failures, String retryTopic) {
    return handled(deliveries, failures, retryTopic, DuplicateFilter::messageKeyOf, false);
  }

  /** Consumes the deliveries and their retries, of which the first few that it handles fail. */
  private int handled(
      List<ConsumerRecord<String, String>> deliveries,
      int failures,
      String retryTopic,
      Function<ConsumerRecord<?, ?>, Optional<String>> keys,
      boolean storesKeyOfFailure) {
    Queue<ConsumerRecord<String, String>> topic = new ArrayDeque<>(deliveries);
    Set<String> stored = new HashSet<>();
    int calls = 0;
    while (!topic.isEmpty()) {
      var record = topic.remove();
      Optional<String> key = keys.apply(record);
      if (key.filter(stored::contains).isEmpty()) {
        calls++;
        if (calls <= failures) {
          topic.add(retried(record, retryTopic));
        }
        if (calls > failures || storesKeyOfFailure) {
          key.ifPresent(stored::add);
        }
      }
    }
    return calls - failures;
  }

  private ConsumerRecord<String, String> retried(ConsumerRecord<String, String> failed, String to) {
    return relay.deliver(records.retry(failed, "fast", new Exception("boom"), to));
  }

  private static ConsumerRecord<String, String> copy(String topic, ConsumerRecord<?, ?> record) {
    var copy = new ConsumerRecord<>(topic, 0, 0, "key", "value");
    record.headers().forEach(copy.headers()::add);
    return copy;
  }
}
