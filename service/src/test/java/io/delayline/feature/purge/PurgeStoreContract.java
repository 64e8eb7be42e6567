package io.delayline.feature.purge;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The behavior that the in-memory store and the DynamoDB adapter share. */
public abstract class PurgeStoreContract {
  protected static final PurgeRules FIRST =
      new PurgeRules(1, List.of(rule("5f3a9c1e", "orders"), rule("00c0ffee", "reminders.eu")));

  /** Returns the same, initially empty store throughout a test. */
  protected abstract PurgeStore store();

  private static PurgeRule rule(String id, String target) {
    Instant from = Instant.parse("2026-01-01T09:00:00.001Z");
    Instant created = from.plusSeconds(7_200);
    return new PurgeRule(
        id, target, from, from.plusSeconds(3_600), created, created.plus(Duration.ofDays(407)));
  }

  @Test
  void storesTheEndedRules() {
    var undone = new PurgeRules(1, List.of(), FIRST.rules());

    assertThat(store().replace(undone)).isTrue();
    assertThat(store().read()).isEqualTo(undone);
  }

  @Test
  void storesOnlyTheNextRevision() {
    var empty = new PurgeRules(2, List.of());
    assertThat(store().replace(empty)).isFalse();
    assertThat(store().read()).isEqualTo(PurgeRules.NONE);

    assertThat(store().replace(FIRST)).isTrue();
    assertThat(store().replace(new PurgeRules(1, List.of()))).isFalse();
    assertThat(store().replace(new PurgeRules(3, List.of()))).isFalse();
    assertThat(store().read()).isEqualTo(FIRST);

    assertThat(store().replace(empty)).isTrue();
    assertThat(store().read()).isEqualTo(empty);
  }
}
