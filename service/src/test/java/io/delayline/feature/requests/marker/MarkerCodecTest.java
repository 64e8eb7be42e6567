package io.delayline.feature.requests.marker;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MarkerCodecTest {

  private static final Instant DUE = Instant.parse("2026-06-01T13:00:00Z");
  private static final RecordPosition REQUEST =
      new RecordPosition(DUE.minusSeconds(3_600), new RecordOrigin("delay", 0, 8));

  @Test
  void packsHoldAnyMarkersWithinTheirLimits() {
    var random = new Random(1);
    List<CancelMarker> markers = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      int[] text = random.ints(1 + random.nextInt(i < 2_500 ? 3 : 60), 0, 0xD000).toArray();
      String id = new String(text, 0, text.length) + (i % 7 == 0 ? " only" : "😀");
      var subject =
          new CancelKey("orders", new MessageId(id, DUE.plusMillis(random.nextInt(1_000_000))));
      markers.add(
          i % 3 == 0
              ? CancelMarker.forSingleMessage(subject, REQUEST)
              : FixtureMarkers.tagged(subject, REQUEST, ""));
    }

    List<byte[]> packs = MarkerCodec.encode(markers);

    assertThat(packs).allMatch(pack -> pack.length <= 64_000);
    assertThat(packs.stream().map(MarkerCodec::decode)).allMatch(pack -> pack.size() <= 2_000);
    assertThat(
            packs.stream()
                .flatMap(pack -> MarkerCodec.decode(pack).stream())
                .collect(Collectors.toSet()))
        .isEqualTo(Set.copyOf(markers));
  }

  @Test
  void anUnknownOrderIsStoredAsASingleMessageOfATopicThatCannotExist() {
    var subject = new CancelKey("orders", new MessageId("a", DUE));
    var marker = new CancelMarker(subject, CancelMarker.Scope.UNKNOWN_ORDER, REQUEST);

    assertThat(marker.sortKey())
        .isEqualTo("1780318800000 orders 1:a only 1780315200000 delay~order1-0-8");
    assertThat(StoredMarker.of(marker).decode()).contains(marker);
  }

  @Test
  void aRepeatIsStoredAsASingleMessageOfAnotherTopicThatCannotExist() {
    var subject = new CancelKey("orders", new MessageId("a", DUE));
    var marker = new CancelMarker(subject, CancelMarker.Scope.REPEAT, REQUEST);

    assertThat(marker.sortKey())
        .isEqualTo("1780318800000 orders 1:a only 1780315200000 delay~repeat1-0-8");
    assertThat(StoredMarker.of(marker).decode()).contains(marker);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "1",
        "1 orders",
        "x orders 1:a",
        "1 orders 2:a",
        "1 orders -1:a",
        "1 orders 1:a all"
      })
  void aMalformedSubjectIsNoMarker(String subject) {
    assertThat(new StoredMarker(subject, REQUEST).decode()).isEmpty();
  }
}
