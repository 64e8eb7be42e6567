package io.delayline.ops.fact.series;

import static io.delayline.ops.fact.series.SeriesFixture.START;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.ops.cli.text.SeriesText;
import io.delayline.ops.fact.series.SeriesView.State;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SeriesQueryTest {
  private final SeriesFixture fixture = new SeriesFixture();

  @Test
  void showsOccurrencesInTheZoneOfTheSeriesAndMarksCancelledOnes() {
    fixture.define("a", 0, Map.of("delay-cron", "30 2 * * *", "delay-zone", "Europe/Berlin"));
    fixture.cancelled.add(Instant.parse("2027-03-29T00:30:00Z"));

    assertThat(show("a").next())
        .map(each -> each.local() + " " + each.cancelled())
        .containsExactly(
            "Sat 2027-03-27 02:30:00 +01:00 false",
            "Sun 2027-03-28 03:00:00 +02:00 false",
            "Mon 2027-03-29 02:30:00 +02:00 true");
  }

  @Test
  void showsTheZoneRulesAndWarnsOfAnInvertedSign() {
    fixture.define("a", 0, Map.of("delay-cron", "0 9 L * *", "delay-zone", "Etc/GMT+3"));
    fixture.everyMinute("interval", 0);

    assertThat(String.join("\n", SeriesText.details(show("a"))))
        .containsPattern("zone +rules 20\\d\\d[a-z]")
        .contains("Wed 2027-03-31 09:00:00 -03:00", "Etc/GMT+3 means UTC-03:00");
    assertThat(show("interval").zoneRules()).isNull();
    assertThat(show("interval").notes()).isEmpty();
  }

  @Test
  void isNotOverdueBecauseOfSkippedOccurrences() {
    IndexEntry series = fixture.everyMinute("late", 0);
    fixture.table.idIndex().claim(series, START.plusSeconds(60), "token", START.plusSeconds(590));
    fixture.now = START.plusSeconds(660);
    assertThat(show("late").state()).isEqualTo(State.ACTIVE);

    fixture.now = START.plusSeconds(661);
    assertThat(show("late").detail())
        .contains("due at " + START.plusSeconds(600), "send the definition again");
  }

  @Test
  void isOverdueAMinuteAfterAnUnclaimedOccurrence() {
    IndexEntry broken = fixture.everyMinute("broken", 0);
    IndexEntry healthy = fixture.everyMinute("healthy", 0);
    fixture.claim(broken, 60);
    fixture.claim(healthy, 180);
    fixture.now = START.plusSeconds(180);
    assertThat(show("broken").state()).isEqualTo(State.ACTIVE);

    fixture.now = START.plusSeconds(181);
    assertThat(show("broken").detail()).contains("due at " + START.plusSeconds(120));
    assertThat(fixture.query.page(Optional.empty(), true, null, 10).series())
        .map(SeriesView::id)
        .containsExactly("broken");
  }

  @Test
  void tellsWhyASeriesHasEnded() {
    fixture.stop(fixture.everyMinute("stopped", 0), 30);
    fixture.end(fixture.everyMinute("failed", 0), 30);
    String ends = START.plusSeconds(90).toString();
    fixture.claim(
        fixture.define("finished", 0, Map.of("delay-every", "1m", "delay-ends", ends)), 60);
    fixture.everyMinute("purged", 0);

    assertThat(show("stopped").state()).isEqualTo(State.STOPPED);
    assertThat(show("stopped").next()).isEmpty();
    assertThat(show("failed").detail()).contains("ended early");
    assertThat(show("finished").detail()).contains("delay-ends");
    var rule = new PurgeRule("p", "reports", START, START, START, Instant.MAX);
    fixture.purges = () -> new PurgeRules(1, List.of(rule));
    assertThat(show("purged").state()).isEqualTo(State.PURGED);
    assertThat(show("purged").next()).isEmpty();
  }

  @Test
  void aFinishedSeriesShowsTheEndOfItsDefinition() {
    Instant ends = START.plusSeconds(90);
    IndexEntry series =
        fixture.define("finished", 0, Map.of("delay-every", "1m", "delay-ends", ends.toString()));
    fixture.claim(series, 60);
    fixture.end(series, 61);

    assertThat(show("finished").endsAt()).isEqualTo(ends);
  }

  @Test
  void pagesThroughTheRunningSeriesOnly() {
    List<String> ids = List.of("a", "b c", "d#é", "e");
    ids.forEach(id -> fixture.everyMinute(id, 0));
    fixture.stop(fixture.everyMinute("c", 0), 1);

    SeriesPage first = fixture.query.page(Optional.of("reports"), false, null, 2);
    SeriesPage second = fixture.query.page(Optional.of("reports"), false, first.next(), 2);

    assertThat(first.series()).map(SeriesView::id).isEqualTo(ids.subList(0, 2));
    assertThat(second.series()).map(SeriesView::id).isEqualTo(ids.subList(2, 4));
    assertThat(second.next()).isNull();
    assertThatIllegalArgumentException()
        .isThrownBy(() -> fixture.query.page(Optional.empty(), false, "abc", 2))
        .withMessageContaining("not a cursor");
  }

  @Test
  void anOccurrenceThatWasClaimedBeforeTheStopIsStillDelivered() {
    IndexEntry definition = fixture.everyMinute("a", 0);
    fixture.claim(definition, 60);
    fixture.stop(definition, 59);

    StoredSeries series = fixture.query.definitions("reports", "a").getFirst();
    assertThat(series.state().endedBefore(START.plusSeconds(60))).isFalse();
    assertThat(series.state().endedBefore(START.plusSeconds(120))).isTrue();
  }

  @Test
  void listsAndStopsASeriesWhoseScheduleItCannotRead() {
    IndexEntry unreadable =
        fixture.define("a", 0, Map.of("delay-cron", "30 2 * * *", "delay-zone", "Mars/Olympus"));
    fixture.everyMinute("b", 0);

    SeriesPage page = fixture.query.page(Optional.empty(), false, null, 10);
    assertThat(page.series())
        .map(each -> each.id() + " " + each.state() + " " + each.next().size())
        .containsExactly("a UNKNOWN 0", "b ACTIVE 1");
    assertThat(String.join("\n", SeriesText.list(page, false))).contains("cannot read");
    assertThat(fixture.query.page(Optional.empty(), true, null, 10).series())
        .map(SeriesView::id)
        .containsExactly("a");
    StoredSeries series = fixture.query.definitions("reports", "a").getFirst();
    assertThat(series.isStoppable(START)).isTrue();
    assertThat(series.currentOccurrences(START))
        .containsExactly(series.occurrence(START.plusSeconds(60)));

    fixture.stop(unreadable, 30);
    assertThat(show("a").state()).isEqualTo(State.STOPPED);
  }

  @Test
  void addsANoteIfThePurgeRulesAreUnreadable() {
    fixture.everyMinute("a", 0);
    fixture.everyMinute("b", 0);
    fixture.purges =
        () -> {
          throw new InvalidPurgeRulesException("Upgrade it.");
        };
    String note = "Purges are not applied to this result. Upgrade it.";

    assertThat(show("a").state()).isEqualTo(State.ACTIVE);
    assertThat(SeriesText.details(show("a"))).contains(note);
    assertThat(SeriesText.list(fixture.query.page(Optional.empty(), false, null, 10), false))
        .contains("2 series shown")
        .containsOnlyOnce(note);
  }

  private SeriesView show(String id) {
    return fixture.query.show("reports", id, 3).orElseThrow();
  }

  @Test
  void countsAnOverdueOccurrenceAsCurrent() {
    fixture.everyMinute("a", 0);
    StoredSeries series = fixture.query.definitions("reports", "a").getFirst();
    assertThat(series.currentOccurrences(START.plusSeconds(200)))
        .containsExactly(
            series.occurrence(START.plusSeconds(240)), series.occurrence(START.plusSeconds(60)));
  }
}
