package io.delayline.ops.query.deadletter;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.RecordOrigin;
import io.delayline.ops.cli.text.DeadLetterText;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.deadletter.RejectedRecord;
import io.delayline.ops.query.deadletter.DeadLetterPage.DeadLetterCause;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DeadLetterPageTest {
  private static DeadLetterMetadata letter(int offset) {
    return letter(offset, "cause " + offset);
  }

  private static DeadLetterMetadata letter(int offset, String detail) {
    return new DeadLetterMetadata(
        new RecordOrigin("delay.dlt", 0, offset),
        NOON,
        "BAD_TIME",
        detail,
        "",
        offset < 3 ? "audit" : "orders",
        "id" + offset,
        Optional.empty(),
        0,
        new RejectedRecord("", Optional.empty(), Optional.empty(), false, false, false));
  }

  private static DeadLetterPage page(int letters, @Nullable String cursor, int limit) {
    var all = IntStream.range(0, letters).mapToObj(DeadLetterPageTest::letter).toList();
    return DeadLetterPage.of(
        new DeadLetterListing(
            all, Set.of(letter(1).position()), Set.of(letter(2).position()), true),
        cursor,
        limit,
        NOON);
  }

  @Test
  void groupsAllPagesByCodeAndTarget() {
    assertThat(page(12, null, 1).groups())
        .containsExactly(
            new DeadLetterPage.DeadLetterGroup(
                "BAD_TIME",
                "orders",
                9,
                0,
                0,
                NOON,
                NOON,
                "cause 11",
                List.of(new DeadLetterCause("cause 11", 9)),
                0),
            new DeadLetterPage.DeadLetterGroup(
                "BAD_TIME",
                "audit",
                3,
                1,
                1,
                NOON,
                NOON,
                "cause 2",
                List.of(new DeadLetterCause("cause 0", 1)),
                0));
  }

  private static DeadLetterPage pageWithDetails(String... details) {
    var all = IntStream.range(0, details.length).mapToObj(i -> letter(10 + i, details[i])).toList();
    return DeadLetterPage.of(new DeadLetterListing(all, Set.of(), Set.of(), true), null, 0, NOON);
  }

  @Test
  void errorsInDifferentHeadersAreDifferentCauses() {
    String[] details = {
      "The header 'delay-id' has no value.", "The header 'delay-for' has no value."
    };
    assertThat(pageWithDetails(details).groups().getFirst().causes())
        .extracting(DeadLetterCause::detail)
        .containsExactlyInAnyOrder(details);
  }

  @Test
  void showsEachCauseOfAGroupOnceWhateverItsValues() {
    DeadLetterPage page =
        pageWithDetails(
            "delay-for is 'soon', due 2027-01-01T00:00:00Z.",
            "delay-for is 'next week', due 2028-02-02T10:00:00.123Z.",
            "The record's timestamp is ahead of the replica's clock.",
            "The record's timestamp is behind the replica's clock.");
    assertThat(DeadLetterText.list(page))
        .map(String::strip)
        .containsExactly(
            "4 dead letters, 0 already resent",
            "4  BAD_TIME for orders",
            "2  delay-for is 'next week', due 2028-02-02T10:00:00.123Z.",
            "1  The record's timestamp is behind the replica's clock.",
            "1  The record's timestamp is ahead of the replica's clock.");
  }

  @Test
  void countsTheCausesBeyondTheFiveMostFrequent() {
    var group = pageWithDetails("a", "a", "b", "c", "d", "e", "f", "g").groups().getFirst();
    assertThat(group.causes())
        .map(DeadLetterCause::detail)
        .containsExactly("a", "g", "f", "e", "d");
    assertThat(group.moreCauses()).isEqualTo(2);
  }

  @Test
  void listsTheLastDeadLettersOldestFirst() {
    assertThat(page(12, null, 2).oldestFirst().letters())
        .map(DeadLetterPage.DeadLetterEntry::id)
        .containsExactly("id10", "id11");
  }

  @Test
  void newDeadLettersDoNotShiftTheNextPage() {
    DeadLetterPage first = page(12, null, 2);
    assertThat(first.letters())
        .map(DeadLetterPage.DeadLetterEntry::id)
        .containsExactly("id11", "id10");
    assertThat(page(20, first.next(), 2).letters())
        .map(DeadLetterPage.DeadLetterEntry::id)
        .containsExactly("id9", "id8");
    assertThat(page(20, first.next(), 10).next()).isNull();
  }
}
