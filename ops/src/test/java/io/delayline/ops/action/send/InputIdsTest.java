package io.delayline.ops.action.send;

import static io.delayline.ops.action.send.SendCondition.IF_ABSENT;
import static io.delayline.ops.action.send.SendCondition.IF_PENDING;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.requests.index.IndexKey;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.send.IdLookup.Facts;
import io.delayline.ops.action.send.IdLookup.Waiting;
import io.delayline.ops.base.BadInputException;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ids of an input, compared with each other and with the id index. */
@Timeout(120)
class InputIdsTest {
  private static final Instant DUE =
      Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS);

  private final Map<String, Facts> index = new HashMap<>();
  private final List<String> warnings = new ArrayList<>();
  private OutgoingRecord defaults =
      new OutgoingRecord(
          "orders", DueHeaders.at(DUE.toString()), null, null, null, null, List.of());
  private Optional<SendCondition> condition = Optional.empty();
  private boolean isDryRun = true;
  private long fromLine = 1;
  private long heapBytes = 1 << 20;
  private boolean isTableDown;
  private boolean indexesWhatWasLookedUp;
  private int rate;
  private KnownIds.@Nullable IdCounts counts;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "value":1,"cron":"0 8 * * *"  | "value":1,"cron":"30 18 * * *"    | would replace line 1
          "value":1,"every":"1h"        | "value":2,"every":"1h"            | would replace line 1
          "value":1                     | "value":1,"every":"1h"            | would replace line 1
          "value":1                     | "value":2                         | handle only one
          "value":1,"spread":"1h"       | "value":2,"spread":"60m"          | handle only one
          "value":1,"key":"a"           | "value":1,"key":"b"               | handle only one
          "value":1                     | "value":1                         | a
          "value":1,"every":"1h"        | "value":1,"every":"1h"            | a
          "value":1                     | "value":2,"for":"1h"              | a
          "value":1,"every":"1h"        | "value":2,"for":"1h"              | a
          "value":1 | "value":2,"headers":{"delay-replaces":"any"}          | a replaces
          """)
  void aLineIsBadIfItWouldLoseAnEarlierOne(String first, String second, String outcome) {
    List<String> outcomes =
        read("{\"id\":\"a\",%s}".formatted(first), "{\"id\":\"a\",%s}".formatted(second));

    assertThat(outcomes).hasSize(2).first().isEqualTo("a");
    assertThat(outcomes.getLast())
        .contains(outcome)
        .matches(outcome.startsWith("a") ? outcome : "2: .*");
  }

  @Test
  void ifAbsentSendsOnlyTheUnknownIds() {
    condition = Optional.of(IF_ABSENT);
    index.put("delivered", new Facts(true, Set.of(Instant.EPOCH), Waiting.NOTHING));
    index.put("only-cancelled", new Facts(true, Set.of(), Waiting.NOTHING));

    assertThat(read(lines("delivered", "new", "only-cancelled"))).containsExactly("new");
    assertThat(counts).isEqualTo(new KnownIds.IdCounts(2, 1, 0, 2, 0));
  }

  @Test
  void ifAbsentHasAShortDelayIndexedToo() {
    condition = Optional.of(IF_ABSENT);
    String line = "{\"id\":\"%s\",\"value\":1,\"time\":\"%s\"}";

    assertThat(
            read(
                line.formatted("now", "0s"),
                line.formatted("soon", Instant.now().plusSeconds(2)),
                line.formatted("later", "1h")))
        .containsExactly("now replaces", "soon replaces", "later");
  }

  @Test
  void ifPendingReplacesOnlyWhatCanBeReplacedWithoutALoss() {
    condition = Optional.of(IF_PENDING);
    Stream.of(Waiting.values())
        .forEach(each -> index.put(each.name(), new Facts(true, Set.of(), each)));
    index.put("daily", new Facts(true, Set.of(), Waiting.SERIES));
    List<String> input =
        new ArrayList<>(
            List.of(
                lines("new", "NOTHING", "ALMOST_DUE", "MESSAGE", "SERIES", "SEVERAL_MESSAGES")));
    input.add("{\"id\":\"daily\",\"value\":1,\"every\":\"1d\"}");

    assertThat(read(input.toArray(String[]::new)))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("MESSAGE replaces"),
            line -> assertThat(line).startsWith("5: The id is a running series"),
            line -> assertThat(line).startsWith("6: The id has several"),
            line -> assertThat(line).isEqualTo("daily"));
    assertThat(counts).isEqualTo(new KnownIds.IdCounts(6, 1, 0, 3, 1));
  }

  @ParameterizedTest
  @CsvSource({"IF_ABSENT", "IF_PENDING"})
  void aConditionNeedsOneIndexedIdOnEachLine(SendCondition option) {
    condition = Optional.of(option);
    defaults = new OutgoingRecord("", defaults.due(), null, null, null, null, List.of());
    index.put("a", new Facts(option == IF_PENDING, Set.of(), Waiting.MESSAGE));

    assertThat(
            read(
                "{\"topic\":\"orders\",\"value\":1,\"id\":\"a\"}",
                "{\"topic\":\"orders\",\"value\":1,\"id\":\"\"}",
                "{\"topic\":\"orders\",\"value\":1,\"headers\":{\"delay-id\":\"a\"}}",
                "{\"topic\":\"audit\",\"value\":1,\"id\":\"a\"}"))
        .satisfiesExactly(
            line -> assertThat(line).startsWith("a"),
            line -> assertThat(line).startsWith("2: The line has no id"),
            line -> assertThat(line).startsWith("3: The id 'a' is on line 1 too"),
            line -> assertThat(line).startsWith("4: The id index is off"));
  }

  @Test
  void aSecondInputMayNotReuseTheNumbersOfTheFirst() {
    defaults = new OutgoingRecord("orders", defaults.due(), "x", null, null, null, List.of());
    index.put("x-1", new Facts(true, Set.of(DUE.plusSeconds(1)), Waiting.NOTHING));
    index.put("x-2", new Facts(true, Set.of(DUE), Waiting.NOTHING));
    index.put("own", new Facts(true, Set.of(DUE), Waiting.NOTHING));
    String[] input = {"{\"value\":1}", "{\"value\":2}", "{\"value\":3,\"id\":\"own\"}"};

    assertThat(read(input))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("x-1"),
            line -> assertThat(line).startsWith("2: An earlier input").contains("another --id"),
            line -> assertThat(line).isEqualTo("own"));
    fromLine = 2; // as after a Kafka failure
    assertThat(read(input)).containsExactly("x-2", "own");
  }

  @Test
  void aPlainSendLooksUpOnlyItsFirstIds() {
    isDryRun = false;

    assertThat(
            read(
                lines(
                    IntStream.range(0, 2_500).mapToObj("id%d"::formatted).toArray(String[]::new))))
        .hasSize(2_500);
    assertThat(counts).isEqualTo(new KnownIds.IdCounts(0, 1_000, 1_500, 0, 0));
  }

  @Test
  void aPlainSendDoesNotCountItsOwnIdsAsKnown() {
    isDryRun = false;
    rate = 1;
    indexesWhatWasLookedUp = true;
    assertThat(read(lines("a", "a"))).hasSize(2);
    assertThat(counts).isEqualTo(new KnownIds.IdCounts(0, 2, 0, 0, 0));
  }

  @Test
  void onlyAConditionNeedsTheTable() {
    isTableDown = true;
    assertThat(read(lines("a", "b"))).containsExactly("a", "b");
    assertThat(warnings).singleElement().asString().contains("cannot be looked up");

    condition = Optional.of(IF_ABSENT);
    assertThat(read(lines("a", "b"))).containsExactly("1: Looking up the ids failed: throttled");
  }

  @Test
  void theIdsTakeABoundedPartOfTheHeap() {
    heapBytes = 24 * 64;
    String[] input =
        lines(IntStream.range(0, 100).mapToObj("id%d"::formatted).toArray(String[]::new));
    assertThat(read(input)).hasSize(100);
    assertThat(warnings).singleElement().asString().contains("from line 25 on");

    condition = Optional.of(IF_ABSENT);
    assertThat(read(input)).hasSize(25).last().asString().contains("--from-line");
  }

  private static String[] lines(String... ids) {
    return Stream.of(ids).map("{\"id\":\"%s\",\"value\":1}"::formatted).toArray(String[]::new);
  }

  /** Returns the id of each line that is sent, and the number and error of each bad one. */
  private List<String> read(String... lines) {
    var in = new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8));
    var source =
        new KnownIds(
            new RepeatedIds(
                new LineRecords(in, defaults, true, fromLine, _ -> {}),
                condition,
                new FirstLines(heapBytes),
                warnings::add),
            new FakeIndex(),
            new KnownIds.Options(condition, isDryRun, rate, fromLine == 1),
            warnings::add,
            InstantSource.system());
    List<String> outcomes = new ArrayList<>();
    for (boolean more = true; more; ) {
      try {
        Optional<OutgoingRecord> next = source.next();
        more = next.isPresent();
        next.map(each ->
                each.id()
                    + (HeaderNormalizer.contains(each.headers(), "delay-replaces")
                        ? " replaces"
                        : ""))
            .ifPresent(outcomes::add);
      } catch (BadInputException e) {
        more = !(e instanceof BadInputException.UnreadableInputException);
        outcomes.add(source.line() + ": " + e.getMessage());
      }
    }
    counts = source.counts();
    return outcomes;
  }

  private final class FakeIndex implements IdLookup {
    @Override
    public boolean isIndexed(String target) {
      return target.equals("orders");
    }

    @Override
    public List<Facts> read(List<IndexKey> keys, boolean needsWaiting) {
      if (isTableDown) {
        throw new ServiceUnavailableException("throttled");
      }
      var absent = new Facts(false, Set.of(), Waiting.NOTHING);
      List<Facts> found =
          keys.stream().map(key -> index.getOrDefault(key.delayId(), absent)).toList();
      if (indexesWhatWasLookedUp) {
        keys.forEach(key -> index.put(key.delayId(), new Facts(true, Set.of(), Waiting.NOTHING)));
      }
      return found;
    }
  }
}
