package io.delayline.ops.fact.id;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.feature.requests.index.IndexedMessage;
import io.delayline.model.ApplicationId;
import io.delayline.model.DerivedIds;
import io.delayline.model.MessageId;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RetryId;
import io.delayline.ops.base.terminal.TerminalText;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One interpretation of an id that a user has entered.
 *
 * @param retry selects one attempt; empty for the application's messages and all their retries
 * @param due selects the messages of one second; null for all
 */
public record IdSelector(
    String topic, ApplicationId application, Optional<RetryId> retry, @Nullable Instant due) {

  /**
   * Returns what a text can mean, the literal id first. The other meanings are the forms that
   * commands print: a retry's id, a {@code delayed-id}, and an id with escaped control characters.
   *
   * @throws IllegalArgumentException if no meaning is a valid id
   */
  public static List<IdSelector> meaningsOf(String topic, String text, @Nullable Instant due) {
    Instant given = due == null ? null : due.truncatedTo(ChronoUnit.MILLIS);
    List<IdSelector> meanings =
        Stream.of(text, TerminalText.unescape(text))
            .distinct()
            .flatMap(id ->
                Stream.concat(
                    withRetry(topic, id, given),
                    DerivedIds.parseMessageId(id).stream()
                        .filter(message -> !message.due().isBefore(MessageId.EARLIEST_DUE))
                        .filter(message -> given == null || isSameSecond(given, message.due()))
                        .flatMap(message -> withRetry(topic, message.delayId(), message.due()))))
            .filter(meaning -> meaning.application().isValid())
            .toList();
    if (meanings.isEmpty()) {
      throw new IllegalArgumentException(
          "%s is not a valid id. Give the delay-id, which has 1 to %d bytes."
              .formatted(PrintableText.quoted(text), MessageId.MAX_BYTES));
    }
    return meanings;
  }

  public static IdSelector of(IndexKey key) {
    return new IdSelector(key.topic(), key.id(), Optional.empty(), null);
  }

  private static Stream<IdSelector> withRetry(String topic, String id, @Nullable Instant due) {
    return Stream.concat(
        Stream.of(new IdSelector(topic, new ApplicationId(id), Optional.empty(), due)),
        DerivedIds.parseRetryId(id).stream()
            .map(retry -> new IdSelector(topic, retry.application(), Optional.of(retry), due)));
  }

  public IndexKey key() {
    return new IndexKey(topic, application);
  }

  /** Returns the id that the selected messages have in rows, markers and events. */
  public String delayId() {
    return retry.map(RetryId::toString).orElse(application.text());
  }

  /** Returns empty without a due time. */
  public Optional<MessageId> messageId() {
    return Optional.ofNullable(due).map(time -> new MessageId(delayId(), time));
  }

  /** Returns the record position that this id names, if it has the form of a generated id. */
  public Optional<RecordOrigin> generatedFrom(Set<String> delayTopics) {
    return RecordOrigin.parse(delayId()).filter(origin -> delayTopics.contains(origin.topic()));
  }

  /** Returns whether this selector covers all messages of the id, as a request by id does. */
  public boolean isWholeId() {
    return due == null && retry.isEmpty();
  }

  /** Selects among the messages of the application's id, and prefers exact matches. */
  List<IndexedMessage> select(List<IndexedMessage> messages) {
    Instant time = due;
    Predicate<IndexedMessage> hasId = message -> message.subject().id().delayId().equals(delayId());
    List<IndexedMessage> matches =
        messages.stream()
            .filter(message -> retry.isEmpty() || hasId.test(message))
            .filter(message -> time == null || isSameSecond(time, message.due()))
            .toList();
    return time == null
        ? matches
        : prefer(prefer(matches, message -> message.due().equals(time)), hasId);
  }

  private static List<IndexedMessage> prefer(
      List<IndexedMessage> messages, Predicate<IndexedMessage> isExact) {
    List<IndexedMessage> exact = messages.stream().filter(isExact).toList();
    return exact.isEmpty() ? messages : exact;
  }

  public static Set<IndexKey> keysOf(List<IdSelector> meanings) {
    return meanings.stream().map(IdSelector::key).collect(Collectors.toSet());
  }

  /** Users name a message by its id and its due second. */
  public static MessageId toSecond(MessageId id) {
    return new MessageId(id.delayId(), id.due().truncatedTo(ChronoUnit.SECONDS));
  }

  public static boolean isSameSecond(MessageId one, MessageId other) {
    return toSecond(one).equals(toSecond(other));
  }

  private static boolean isSameSecond(Instant one, Instant other) {
    return one.getEpochSecond() == other.getEpochSecond();
  }
}
