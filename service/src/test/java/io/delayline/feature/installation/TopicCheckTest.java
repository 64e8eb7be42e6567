package io.delayline.feature.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.config.RecordedSettings;
import io.delayline.feature.installation.TopicFault.Kind;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.AccessRejectedException;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TopicCheckTest {
  private static final TopicFault UNSAFE = fault(Kind.UNSAFE_DELAY_TOPIC, "delay");

  private final FakeAccount account = new FakeAccount();

  @Test
  void everyFirstReplicaIsRefusedAnUnsafeDelayTopicAndLeavesNoTrace() {
    assertThat(run(UNSAFE).refusals()).containsExactly(UNSAFE);
    assertThat(run(UNSAFE).refusals()).containsExactly(UNSAFE);
    assertThat(account.installation().table().isUnused()).isTrue();
  }

  @Test
  void anInstallationThatHasRunIsOnlyWarned() {
    account.start();
    account.members.clear();
    account.lags.clear(); // The offsets have expired.

    assertThat(run(UNSAFE).warnings()).containsExactly(UNSAFE);
  }

  @Test
  void aRecoveredTableIsNotNew() {
    account.tick(account.installation());

    assertThat(run(UNSAFE).warnings()).containsExactly(UNSAFE);
  }

  @Test
  void aGroupWithOffsetsIsNotNew() {
    account.lags.put(account.installation().groupId(), Map.of("delay", 0L));

    assertThat(run(UNSAFE).warnings()).containsExactly(UNSAFE);
  }

  @Test
  void aGroupWithMembersIsNotNew() {
    account.members.put(account.installation().groupId(), List.of("10.0.0.7"));

    assertThat(run(UNSAFE).warnings()).containsExactly(UNSAFE);
  }

  @Test
  void anAddedUnsafeTopicIsAProblemForEachReplicaThatStartsWithinADay() {
    account.start("TOPIC", "first");
    account.clock.advance(Duration.ofDays(30));
    assertThat(run(UNSAFE, "TOPIC", "first,delay").problems()).containsExactly(UNSAFE);

    account.start("TOPIC", "first,delay");
    account.clock.advance(Duration.ofHours(23));
    assertThat(run(UNSAFE, "TOPIC", "first,delay").problems()).containsExactly(UNSAFE);

    account.clock.advance(Duration.ofHours(2));
    assertThat(run(UNSAFE, "TOPIC", "first,delay").warnings()).containsExactly(UNSAFE);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*DEAD_LETTER_TOPIC")
  void aDeadLetterTopicRefusesOnlyIfNoReplicaHasRunWithIt(Kind kind) {
    TopicFault known = fault(kind, "delay.dlt");
    assertThat(run(known).refusals()).containsExactly(known);

    account.start();
    account.start("DEAD_LETTER_TOPIC", "abandoned");

    assertThat(run(known).problems()).containsExactly(known);
    assertThat(run(fault(kind, "typo"), "DEAD_LETTER_TOPIC", "typo").refusals()).hasSize(1);
  }

  @Test
  void settingsThatCannotBeParsedHideNoOthers() {
    account
        .installation()
        .table()
        .journal()
        .put(
            new JournalEntry.Settings(
                account.clock.instant(), Map.of("DELAYLINE_CLEANUP", "later"), false));
    account.clock.advance(Duration.ofMinutes(1));
    account
        .installation()
        .table()
        .journal()
        .put(new JournalEntry.Settings(account.clock.instant(), Map.of(), false));

    assertThat(run(fault(Kind.MISSING_DEAD_LETTER_TOPIC, "delay.dlt")).problems()).hasSize(1);
  }

  @Test
  void aNewDelayTopicMustFitIntoAKnownDeadLetterTopic() {
    account.start("DEAD_LETTER_TOPIC", "dead");
    TopicFault small = fault(Kind.UNDERSIZED_DEAD_LETTER_TOPIC, "dead");

    assertThat(run(small, "DEAD_LETTER_TOPIC", "dead", "TOPIC", "delay,large").refusals())
        .containsExactly(small);
  }

  @Test
  void aMissingDelayTopicRefusesIfItIsNewOrTheClusterIsAnother() {
    account.start("TOPIC", "shop,billing");
    TopicFault deleted = fault(Kind.MISSING_DELAY_TOPIC, "billing");

    assertThat(run(deleted, "TOPIC", "shop,billing").problems()).containsExactly(deleted);
    assertThat(run(fault(Kind.MISSING_DELAY_TOPIC, "biling"), "TOPIC", "shop,biling").refusals())
        .hasSize(1);
    account.switchCluster("green");
    assertThat(run(deleted, "TOPIC", "shop,billing").refusals()).containsExactly(deleted);
  }

  @Test
  void theEventsTopicNeverRefuses() {
    assertThat(run(fault(Kind.UNAVAILABLE_EVENTS_TOPIC, "events")).problems()).hasSize(1);
  }

  @Test
  void reportsAllRefusalsTogetherAndWaitsOnlyForAPermission() {
    TopicFault missing = fault(Kind.MISSING_DELAY_TOPIC, "a");
    TopicFault denied = fault(Kind.DENIED_DELAY_TOPIC, "b");

    assertThatThrownBy(check().run(List.of(missing, UNSAFE))::throwIfRefused)
        .isExactlyInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll(missing.message(), UNSAFE.message());
    assertThatThrownBy(check().run(List.of(missing, denied))::throwIfRefused)
        .isInstanceOf(AccessRejectedException.class)
        .hasMessageContainingAll(missing.message(), denied.message());
  }

  @Test
  void aProblemOutlastsAFailedReadingAndEndsWithItsRepair() throws InterruptedException {
    TopicFault missing = fault(Kind.MISSING_DEAD_LETTER_TOPIC, "dead");
    TopicFault small = fault(Kind.UNDERSIZED_DEAD_LETTER_TOPIC, "dead");
    Deque<Supplier<List<TopicFault>>> readings = new ArrayDeque<>();
    readings.add(() -> {
      throw new ServiceUnavailableException("Cannot reach Kafka");
    });
    readings.add(() -> List.of(UNSAFE, small));
    readings.add(() -> List.of(UNSAFE));
    var monitor =
        new TopicMonitor(
            List.of(fault(Kind.MISSING_DELAY_TOPIC, "delay"), missing),
            () -> readings.remove().get());
    List<List<String>> seen = new ArrayList<>();

    monitor.repeat(_ -> seen.add(monitor.problems()) && seen.size() > 3);

    assertThat(seen).hasSize(3).endsWith(List.of(small.message()));
    assertThat(seen.get(1)).hasSize(2).contains(missing.message());
    assertThat(monitor.problems()).isEmpty();
  }

  private TopicCheck.Verdict run(TopicFault fault, String... settings) {
    return check(settings).run(List.of(fault));
  }

  private TopicCheck check(String... settings) {
    return new TopicCheck(
        account.installation(settings),
        values -> RecordedSettings.parse(values).deadLetterTopics(),
        true,
        account.clock);
  }

  private static TopicFault fault(Kind kind, String topic) {
    return new TopicFault(kind, topic, kind + " " + topic + ".");
  }
}
