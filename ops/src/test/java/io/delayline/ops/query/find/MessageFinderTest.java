package io.delayline.ops.query.find;

import static io.delayline.ops.fact.id.ParkedMessageFixture.DUE;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.model.DelayedMessage;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourceRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Searches for an id without a due time. */
class MessageFinderTest {
  private static final Instant WRITTEN = DUE.minusSeconds(3_600);
  private static final Instant PAST = DUE.plusSeconds(60);

  private final FindFixture site = new FindFixture();

  private List<String> find(String topic, String id, Instant now) {
    return site.find(now, finder -> finder.findById(topic, id, null));
  }

  private List<String> find() {
    return find("orders", "a", PAST);
  }

  @Test
  void findsADeliveryWhoseDelayWasTooShortForTheIndex() {
    site.send("a", DUE.minusSeconds(1), DUE);
    site.deliver("a", DUE);
    assertThat(find())
        .containsExactly(
            "DELIVERED at 2026-06-01T12:00:00.012Z, 12 ms after it was due: orders-0-0");
  }

  @Test
  void aCancelledMessageDoesNotHideALaterOneWithAVeryShortDelay() {
    site.table.editor().cancel(site.accept("a", WRITTEN, DUE.plusSeconds(3_600)));
    site.send("a", DUE.minusSeconds(1), DUE);
    site.deliver("a", DUE);
    assertThat(find())
        .filteredOn(line -> line.matches("(DELIVERED|CANCELLED).*"))
        .extracting(line -> line.substring(0, 9))
        .containsExactly("DELIVERED", "CANCELLED");
  }

  @Test
  void findsAnOverdueMessageThatTheIndexLacks() {
    site.send("a", DUE.minusSeconds(1), DUE);
    assertThat(find())
        .containsExactly(
            "IN THE DELAY QUEUE, or with a replica: written to the delay topic, if it was not"
                + " delivered since");
  }

  @Test
  void namesTheDeadLetterOfAMessageThatArrivedAfterAResend() {
    DelayedMessage message = site.accept("a", WRITTEN, DUE);
    site.markResent(site.reject("a", DUE, "BAD_PARTITION", message.source().origin().toString()));
    site.deliver("a", DUE);
    assertThat(String.join("\n", find()))
        .startsWith("DELIVERED")
        .contains("with BAD_PARTITION, and has been resent (delay.dlt-0-0)");
  }

  @Test
  void showsTheAttemptsAndTheDeadLetterOfExhaustedRetries() {
    site.accept("a", WRITTEN, DUE);
    site.deliver("a", DUE);
    site.deliver("a#1", DUE.plusSeconds(2), "delayed-attempt=1");
    site.deliver("a#2", DUE.plusSeconds(4), "delayed-attempt=2");
    site.deliver("a#3", DUE.plusSeconds(4)); // Another application's id.
    site.reject("a", DUE.plusSeconds(5), "RETRIES_EXHAUSTED", "delay-0-9");

    assertThat(find())
        .filteredOn(line -> line.matches("(id|REJECTED) .*"))
        .containsExactly(
            "REJECTED at 2026-06-01T12:00:05Z: RETRIES_EXHAUSTED, delay.dlt-0-0",
            "id a#2, due 2026-06-01T12:00:04Z",
            "id a#1, due 2026-06-01T12:00:02Z",
            "id a, due 2026-06-01T12:00:00Z");
    assertThat(site.find(PAST, finder -> finder.findById("orders", "a", DUE)))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("DELIVERED"),
            line ->
                assertThat(line)
                    .startsWith("A retry for the id a was rejected")
                    .contains("RETRIES_EXHAUSTED"));
  }

  @Test
  void showsADeadLetterThatWasWrittenTwiceOnce() {
    String origin = site.accept("a", WRITTEN, DUE).source().origin().toString();
    for (int copy = 0; copy < 2; copy++) {
      site.reject("a", DUE.plusSeconds(copy), "RETRIES_EXHAUSTED", origin);
    }
    assertThat(find())
        .containsExactly(
            "REJECTED at 2026-06-01T12:00:01Z: RETRIES_EXHAUSTED, delay.dlt-0-1", "Why.");
  }

  @Test
  void showsARecordThatIntakeHasRejectedTwiceOnce() {
    site.reject("a", WRITTEN, "BAD_HEADER", "delay-0-9");
    site.reject("a", WRITTEN.plusSeconds(1), "BAD_HEADER", "delay-0-9");
    assertThat(find()).filteredOn(line -> line.contains("BAD_HEADER")).hasSize(1);
  }

  @Test
  void saysWhatHasBecomeOfADeadLetter() {
    DelayedMessage message = site.accept("a", WRITTEN, DUE);
    SourceRecord letter = site.reject("a", DUE, "EXPIRED", message.source().origin().toString());
    String rejected = "REJECTED at 2026-06-01T12:00:00Z: EXPIRED, delay.dlt-0-0";
    assertThat(find()).containsExactly(rejected, "Why.");
    site.dismiss(letter);
    assertThat(find()).containsExactly(rejected + "; the dead letter is dismissed", "Why.");
    site.markResent(letter);
    assertThat(find())
        .containsExactly(
            rejected + "; the dead letter was resent",
            "Do not send it again. Before the resend, its error was: Why.");
  }

  @Test
  void showsADuplicateOnce() {
    site.accept("a", WRITTEN, DUE);
    site.accept("a", WRITTEN.plusSeconds(1), DUE);
    site.deliver("a", DUE);
    site.deliver("a", DUE);
    assertThat(find()).map(line -> line.split(" ", 2)[0]).containsExactly("DELIVERED", "duplicate");
  }

  @Test
  void showsAMoveOnceIfItsReplacementWasWrittenTwice() {
    Instant movedTo = DUE.plusSeconds(3_600);
    DelayedMessage last = site.accept("a", WRITTEN, DUE);
    for (int i = 1; i <= 2; i++) {
      site.table.editor().cancel(last);
      last = site.accept("a", WRITTEN.plusSeconds(10L * i), movedTo, Optional.of(last.due()));
    }
    site.parked.park("a", last);

    assertThat(find("orders", "a", WRITTEN.plusSeconds(60)))
        .filteredOn(line -> line.matches("(PARKED|MOVED|CANCELLED).*"))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("PARKED"),
            line -> assertThat(line).isEqualTo("MOVED to " + movedTo + "; that message is PARKED"));
  }

  @Test
  void namesAnUnknownTopicAndASpaceAroundTheId() {
    assertThat(find("ordres", "a", PAST))
        .containsExactly(
            "NOT FOUND: the search found no message for target ordres with the id 'a'.",
            "Topic ordres does not exist.");
    assertThat(find("orders", "a ", PAST))
        .hasSize(2)
        .last()
        .asString()
        .startsWith("The id 'a ' starts or ends with a space");
    assertThat(find("orders", "a b", PAST))
        .last()
        .asString()
        .startsWith("Check the target and the id.");
  }

  @Test
  void namesTheUnknownTopicOfAParkedMessage() {
    site.parked.park("a", site.accept("a", WRITTEN, DUE));
    site.kafka.deleteTopic("orders");
    assertThat(find("orders", "a", WRITTEN))
        .hasSize(4)
        .last()
        .asString()
        .startsWith("Topic orders does not exist.");
  }

  @Test
  void doesNotTakeAFailedLookupForAMissingTopic() {
    site.accept("a", WRITTEN, DUE);
    site.deliver("b", DUE);
    site.failures.put("scan orders", new ConfigurationException("No metadata."));
    assertThat(find())
        .contains(
            "UNKNOWN: the message is past its due time, but topic orders could not be searched",
            "Could not check topic orders: No metadata.")
        .noneMatch(line -> line.contains("does not exist"));
    site.failures.put("partitionCount", new ServiceUnavailableException("Timed out."));
    assertThat(find()).noneMatch(line -> line.contains("does not exist"));
  }

  @Test
  void readsEachTopicOnceForAllMessagesOfAnId() {
    for (int i = 0; i < 10; i++) {
      site.accept("a", WRITTEN.plusSeconds(i), DUE.plusSeconds(i));
      site.deliver("a", DUE.plusSeconds(i));
    }
    assertThat(find()).filteredOn(line -> line.startsWith("DELIVERED")).hasSize(10);
    assertThat(site.kafka.recordsRead("orders")).isEqualTo(10);
    assertThat(site.table.calls(TableCall.READ_INDEX)).isEqualTo(1);
    assertThat(site.table.calls(TableCall.READ_ROWS)).isEqualTo(10);
    assertThat(site.table.calls(TableCall.READ_PURGES)).isZero();
  }

  @Test
  void readsNeitherTheTargetNorTheReplicasForAParkedMessage() {
    site.parked.park("a", site.accept("a", WRITTEN, DUE));
    assertThat(find("orders", "a", WRITTEN).getFirst()).startsWith("PARKED");
    assertThat(site.calls).containsExactly("partitionCount", "ranges");
    assertThat(site.table.calls(TableCall.READ_PURGES)).isEqualTo(1);
    assertThat(site.table.calls(TableCall.READ_WATERMARK)).isZero();
  }

  @Test
  void readsEachSourceOnceForAnUnknownId() {
    assertThat(find().getFirst()).startsWith("NOT FOUND");
    assertThat(site.calls).containsExactly("partitionCount", "scan delay", "ranges");
    assertThat(site.table.calls(TableCall.READ_ROWS)).isZero();
  }
}
