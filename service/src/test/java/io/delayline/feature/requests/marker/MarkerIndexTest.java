package io.delayline.feature.requests.marker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MarkerIndexTest {
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00Z");

  private final Random random = new Random(1);

  /** Most markers resemble their neighbours, and many subjects differ in only one respect. */
  private CancelKey subject() {
    String id = random.nextInt(300) + rarely("", " only", "é", "ééééé", "😀", " 3:a", "\0");
    return new CancelKey(
        rarely("orders", "order"), new MessageId(id, DUE.plusMillis(333L * random.nextInt(9))));
  }

  private CancelMarker marker() {
    var origin =
        new RecordOrigin(rarely("delay", "other"), random.nextInt(200), random.nextLong() >>> 1);
    return new CancelMarker(
        subject(),
        rarely(
            CancelMarker.Scope.BEFORE_CANCEL,
            CancelMarker.Scope.UP_TO_MILLISECOND,
            CancelMarker.Scope.SINGLE_MESSAGE),
        new RecordPosition(DUE.plusMillis(random.nextInt()), origin));
  }

  @SafeVarargs
  private <T> T rarely(T usual, T... others) {
    return random.nextInt(5) == 0 ? others[random.nextInt(others.length)] : usual;
  }

  @Test
  void findsExactlyTheMarkersOfEachSubjectInTheWantedSeconds() {
    List<CancelMarker> markers = Stream.generate(this::marker).limit(10_000).toList();
    long unwanted = DUE.getEpochSecond() + 1;
    var index = new MarkerIndex();
    index.addAll(List.of(), FixtureMarkers.inWindow(markers), second -> second != unwanted);
    Map<CancelKey, List<CancelMarker>> expected =
        markers.stream()
            .filter(marker -> marker.shard().second() != unwanted)
            .collect(Collectors.groupingBy(CancelMarker::subject));

    Stream.generate(this::subject)
        .limit(10_000)
        .forEach(subject ->
            assertThat(index.markersOf(subject))
                .containsExactlyInAnyOrderElementsOf(expected.getOrDefault(subject, List.of())));
  }

  @Test
  void addsNothingOfAPageWithAnUnreadablePack() {
    CancelMarker marker = marker();
    var corrupt = new MarkerPack(marker.shard(), "~pack#0", MarkerState.CANCELLED, new byte[] {1});
    var index = new MarkerIndex();

    assertThatThrownBy(() -> index.addAll(List.of(marker), List.of(corrupt), _ -> true))
        .isInstanceOf(UnreadablePackException.class);
    assertThat(index.markersOf(marker.subject())).isEmpty();
  }
}
