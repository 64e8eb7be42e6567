package io.delayline.ops.query.pending;

import static io.delayline.codec.SampleMessages.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.delayline.feature.backlog.BacklogMinute;
import io.delayline.model.ServiceUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PendingCounterTest {
  private static final Optional<Duration> NO_SIGN = Optional.empty();

  private final PendingFixture site = new PendingFixture();
  private final PendingCounter counter = new PendingCounter(site::sources, Duration.ofHours(1));

  private static Instant in(long seconds) {
    return NOON.plusSeconds(seconds);
  }

  @Test
  void countsWhatStoppedReplicasHaveNotDelivered() {
    site.output("orders", site.parked("delivered", in(-50)));
    site.parked("parked", in(-40));
    site.send(in(-35), "delay-for=5s");
    site.parked("on-time", in(-1));
    site.send(in(-1), "delay-until=" + in(-100));
    site.parked("future", in(60));
    assertThat(counter.overdue(null, NO_SIGN)).isEqualTo(OverdueMessages.NONE);

    site.setReplicas();
    assertThat(counter.overdue(null, NO_SIGN))
        .isEqualTo(new OverdueMessages(2, false, in(-40), List.of()));
    assertThat(counter.overdue("audit", NO_SIGN)).isEqualTo(OverdueMessages.NONE);
  }

  @Test
  void looksAsFarBackAsMembersOfTheGroupAreLate() {
    site.parked("suspended", in(-10));
    site.parked("burst", in(-1_200));

    assertThat(counter.overdue(null, Optional.of(Duration.ZERO)).messages()).isEqualTo(1);
    assertThat(counter.overdue(null, Optional.of(Duration.ofMinutes(20))).messages()).isEqualTo(2);
  }

  @Test
  void saysWhyItCannotCount() {
    var denied =
        new PendingCounter(
            () -> {
              throw new ServiceUnavailableException("No table.");
            },
            Duration.ofHours(1));
    var hurried = new PendingCounter(site::sources, Duration.ZERO);

    assertThat(denied.overdue(null, NO_SIGN).notes())
        .containsExactly("Overdue messages cannot be counted. No table.");
    assertThat(hurried.overdue(null, Optional.of(Duration.ZERO)).notes())
        .singleElement()
        .asString()
        .contains("time limit");
  }

  @Test
  void countsOneTargetByMinute() {
    site.parked("a", in(7_200));
    site.parked("b", in(7_259));
    site.send(NOON, "delay-for=30s");

    assertThat(counter.byMinute(new PendingFilter(NOON, in(9_000), "orders", null)).minutes())
        .extracting(BacklogMinute::start, BacklogMinute::records)
        .containsExactly(tuple(NOON.getEpochSecond(), 1L), tuple(in(7_200).getEpochSecond(), 2L));
    assertThat(counter.byMinute(new PendingFilter(NOON, in(9_000), "audit", null)).minutes())
        .isEmpty();
  }
}
