package io.delayline.ops.deadletter;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.feature.purge.InvalidPurgeRulesException;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.purge.PurgeRules;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class PurgedOriginalCheckTest {
  private static final Instant FROM = NOON.minusSeconds(120);
  private static final Instant TO = NOON.minusSeconds(60);
  private static final PurgeRules RULES =
      new PurgeRules(
          1, List.of(new PurgeRule("5f3a", "orders", FROM, TO, NOON, NOON.plusSeconds(3_600))));

  private final List<DeadLetterMetadata> letters = new ArrayList<>();
  private final Map<RecordOrigin, SourceRecord> originals = new HashMap<>();

  private List<String> warnings(Supplier<PurgeRules> rules) {
    return PurgedOriginalCheck.warnings(
        letters, rules, new PositionLookup(origin -> Optional.ofNullable(originals.get(origin))));
  }

  private void reject(String code, String... more) {
    List<Header> headers =
        OpsFixtures.headers("delayed-error", code, "delayed-origin", "delay-0-" + letters.size());
    headers.addAll(OpsFixtures.headers(more));
    var position = new RecordOrigin("delay.dlt", 0, letters.size());
    letters.add(OpsFixtures.metadata(new SourceRecord(position, NOON, null, null, headers)));
  }

  /** The dead letter of an ordinary message does not hold its original's timestamp. */
  private void reject(String target, Instant written) {
    var origin = new RecordOrigin("delay", 0, letters.size());
    originals.put(
        origin,
        new SourceRecord(origin, written, null, null, OpsFixtures.headers("delay-topic", target)));
    reject("TOO_FAR", "delay-topic", target);
  }

  private static String millis(Instant time) {
    return Long.toString(time.toEpochMilli());
  }

  @Test
  void namesTheMessagesOfThePurgedTargetAndRange() {
    reject("orders", FROM.minusMillis(1));
    reject("orders", FROM);
    reject("orders", TO);
    reject("orders", TO.plusMillis(1));
    reject("audit", TO);
    reject(
        "BAD_HEADER", "delay-topic", "orders", "delay-cancel", "x", "delayed-created", millis(TO));
    assertThat(warnings(() -> RULES))
        .singleElement()
        .asString()
        .startsWith("The purge 5f3a of orders covers")
        .endsWith(": delay.dlt-0-1, delay.dlt-0-2.");
  }

  @Test
  void namesTheDeadLettersThatItCannotCheck() {
    reject("TOO_FAR", "delay-topic", "orders");
    reject("TOO_FAR", "delay-topic", "audit");
    reject("UNREADABLE");
    assertThat(warnings(() -> PurgeRules.NONE)).isEmpty();
    assertThat(warnings(() -> RULES))
        .singleElement()
        .asString()
        .startsWith("A purge may cover")
        .endsWith(": delay.dlt-0-0, delay.dlt-0-2.");
  }

  @Test
  void listsTenPositions() {
    for (int i = 0; i < 12; i++) {
      reject("orders", TO);
    }
    assertThat(warnings(() -> RULES).getFirst()).endsWith("delay.dlt-0-9 and 2 more.");
  }

  @Test
  void unreadableRulesAreAWarningAndNoFailure() {
    reject("orders", TO);
    assertThat(
            warnings(() -> {
              throw new InvalidPurgeRulesException("Upgrade.");
            }))
        .containsExactly("It is not known whether a purge covers the originals. Upgrade.");
  }
}
