package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.HeaderNormalizer;
import io.delayline.ops.base.BadInputException;
import java.io.ByteArrayInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ids of an input, compared with each other. */
class RepeatedIdsTest {
  private static final OutgoingRecord DEFAULTS =
      new OutgoingRecord(
          "orders", DueHeaders.at("2030-01-01T00:00:00Z"), null, null, null, null, List.of());

  private final List<Long> fullAt = new ArrayList<>();
  private Optional<SendCondition> condition = Optional.empty();
  private long heapBytes = 1 << 20;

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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          IF_ABSENT  | "key":1      | "id":""                       | 2: The line has no id
          IF_PENDING | "key":1      | "id":""                       | 2: The line has no id
          IF_ABSENT  | "for":"1h"   | "id":"a"                      | 2: The id 'a' is on line 1 too
          IF_ABSENT  | "key":1      | "id":"a","for":"1h"           | 2: The id 'a' is on line 1 too
          IF_ABSENT  | "every":"1h" | "id":"a","every":"1h"         | 2: The id 'a' is on line 1 too
          IF_PENDING | "key":1      | "headers":{"delay-id":"a"}    | 2: The id 'a' is on line 1 too
          IF_ABSENT  | "key":1      | "id":"a","until":1900000000000 | a
          IF_PENDING | "every":"1h" | "id":"a"                      | a
          """)
  void aConditionNeedsAnIdOnEachLineAndATimeThatTellsItsLinesApart(
      SendCondition option, String first, String second, String outcome) {
    condition = Optional.of(option);

    assertThat(
            read("{\"value\":1,\"id\":\"a\"," + first + "}", "{\"value\":1," + second + "}")
                .getLast())
        .startsWith(outcome);
  }

  @Test
  void theIdsTakeABoundedPartOfTheHeap() {
    heapBytes = 24 * 64;

    assertThat(
            read(
                IntStream.range(0, 100)
                    .mapToObj("{\"id\":\"id%d\",\"value\":1}"::formatted)
                    .toArray(String[]::new)))
        .hasSize(100);
    assertThat(fullAt).containsExactly(25L);
  }

  /** Returns the id of each line that passes, and the number and error of each bad one. */
  private List<String> read(String... lines) {
    var in = new ByteArrayInputStream(String.join("\n", lines).getBytes(UTF_8));
    var source =
        new RepeatedIds(
            new LineRecords(in, DEFAULTS, true, 1, _ -> {}),
            condition,
            new FirstLines(heapBytes),
            fullAt::add);
    List<String> outcomes = new ArrayList<>();
    for (int i = 0; i < lines.length; i++) {
      try {
        OutgoingRecord next = source.next().orElseThrow();
        outcomes.add(
            next.id()
                + (HeaderNormalizer.contains(next.headers(), "delay-replaces") ? " replaces" : ""));
      } catch (BadInputException e) {
        outcomes.add(source.line() + ": " + e.getMessage());
      }
    }
    return outcomes;
  }
}
