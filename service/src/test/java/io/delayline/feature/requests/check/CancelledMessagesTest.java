package io.delayline.feature.requests.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.requests.marker.CancelMarker.Scope;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.DelayTopicLog;
import io.delayline.order.RecordPosition;
import io.delayline.order.WriteOrder;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CancelledMessagesTest {
  private static final Instant START = Instant.parse("2027-03-01T10:00:00Z");

  /** The latest timestamps are past the deadline. */
  private static final CancelKey KEY =
      new CancelKey("orders", new MessageId("a", START.plusMillis(5_500)));

  private static final List<Scope> SCOPES =
      List.of(
          Scope.BEFORE_CANCEL,
          Scope.UP_TO_MILLISECOND,
          Scope.SINGLE_MESSAGE,
          Scope.UNKNOWN_ORDER,
          Scope.REPEAT);

  /** Repeating the markers changes no answer, but makes them too many to be all examined. */
  @Test
  void theCandidatesOfAMessageGiveTheSameAnswersAsAllMarkers() {
    for (int seed = 0; seed < 2_000; seed++) {
      var random = new Random(seed);
      var order =
          new WriteOrder(
              List.of(new DelayTopicLog("delay", "log", START.plusMillis(random.nextInt(300)))));
      int partitions = 1 + seed % 2;
      int scopes = 1 + random.nextInt(SCOPES.size());
      List<CancelMarker> markers =
          Stream.generate(() ->
                  new CancelMarker(
                      KEY, SCOPES.get(random.nextInt(scopes)), position(random, partitions)))
              .limit(1 + random.nextInt(16))
              .toList();
      var all = new CancelledMessages(KEY, markers, order);
      var repeated =
          new CancelledMessages(
              KEY, Stream.generate(() -> markers).limit(17).flatMap(List::stream).toList(), order);
      assertThat(List.of(all.hasManyMarkers(), repeated.hasManyMarkers()))
          .containsExactly(false, true);

      for (int i = 0; i < 30; i++) {
        RecordPosition message = position(random, 2);
        assertThat(answers(repeated, message)).as("seed %d", seed).isEqualTo(answers(all, message));
      }
    }
  }

  private static List<Boolean> answers(CancelledMessages cancels, RecordPosition message) {
    return List.of(
        cancels.contains(message),
        cancels.containsForCertain(message),
        cancels.hasUnknownOrder(message),
        cancels.hasUnknownOrderById(message));
  }

  private static RecordPosition position(Random random, int partitions) {
    return new RecordPosition(
        START.plusMillis(50L * random.nextInt(13)),
        new RecordOrigin("delay", random.nextInt(partitions), random.nextInt(12)));
  }
}
