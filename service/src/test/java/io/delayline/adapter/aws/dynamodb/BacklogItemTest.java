package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.backlog.BacklogMinute;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

class BacklogItemTest {
  private static final long HOUR = 1_780_315_200;

  /** Reads the stored form of an item that lists the due seconds of two records. */
  private static List<BacklogMinute> readWithCount(String records) {
    return AbstractKeyedItem.read(
            BacklogItem.SCHEMA,
            Map.of(
                "pk",
                AttributeValue.fromS("backlog"),
                "sk",
                AttributeValue.fromS("1780315200"),
                "r01",
                AttributeValue.fromN(records),
                "b01",
                AttributeValue.fromN("9"),
                "dueSeconds",
                AttributeValue.fromNs(List.of("60", "63")),
                "listed",
                AttributeValue.fromN("2")))
        .minutes();
  }

  @Test
  void readsDueSeconds() {
    assertThat(readWithCount("2")).containsExactly(new BacklogMinute(HOUR + 60, 2, 9, 0b1001));
  }

  @Test
  void ignoresDueSecondsAfterAnEarlierReleaseHasAddedACount() {
    assertThat(readWithCount("3"))
        .containsExactly(new BacklogMinute(HOUR + 60, 3, 9, BacklogMinute.ANY_SECOND));
  }
}
