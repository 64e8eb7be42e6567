package io.delayline.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.app.ReplicaFixture;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code DELAYLINE_TOPIC_TARGETS}, from its text to the decision about a record. */
class ConfigTopicTargetsTest {
  private static final Instant NOW = Instant.parse("2026-01-15T12:00:00Z");
  private static final Map<String, String> SETTINGS =
      Map.of(
          "TOPIC", "shop,billing",
          "TARGETS_ALLOWED", "orders*,carts.*,invoices,events",
          "CANCEL", "on",
          "ID_INDEX", "on",
          "EVENTS_TOPIC", "events",
          "RETRY_ONCE", "5s; dead-letter=orders.dlt");
  private static final Config CONFIG = config("shop=orders*,carts.*; billing=invoices");

  private static Config config(String lists) {
    Map<String, String> settings = new HashMap<>(SETTINGS);
    settings.put("TOPIC_TARGETS", lists);
    return ReplicaFixture.config(settings);
  }

  private static Optional<Rejection> rejection(Config config, String delayTopic, String headers) {
    List<Header> parsed =
        Stream.of(headers.split("\\|"))
            .map(header -> header.split("=", 2))
            .map(parts -> Header.of(parts[0], parts[1]))
            .toList();
    var record = new SourceRecord(new RecordOrigin(delayTopic, 0, 1), NOW, null, null, parsed);
    return config.recordDecoder().decode(record, NOW) instanceof DecodedRecord.Rejected(var cause)
        ? Optional.of(cause)
        : Optional.empty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "shop=orders,carts.*;billing=invoices",
        " billing = invoices ; shop = orders, carts.* ; ",
        "shop=orders,carts.*,billing=invoices",
        "shop=orders carts.* billing=invoices",
        "shop=orders,carts.*\r\nbilling=invoices\r\n",
        "'shop=orders,carts.*; billing=invoices'"
      })
  void readsEachSpelling(String lists) {
    assertThat(config(lists).rules().topicTargets())
        .isEqualTo(
            Map.of(
                "shop", new TopicPatterns(List.of("orders", "carts.*")),
                "billing", new TopicPatterns(List.of("invoices"))));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ";",
        "orders",
        "shop=; billing=invoices",
        "shop= billing=invoices",
        "shop=orders; carts; billing=invoices",
        "shop=orders; shop=carts; billing=invoices",
        "shop=a/b; billing=invoices",
        "shop:orders; billing:invoices",
        "*=orders",
        "shop=a=b; billing=invoices"
      })
  void rejectsAMalformedValueWithAnExample(String lists) {
    assertThatThrownBy(() -> config(lists))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("DELAYLINE_TOPIC_TARGETS is '", "delay.shop=orders,carts.*;");
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop=orders", "shop=a; biling=b", "shop=a; billing=b; old=c"})
  void needsAListForExactlyTheDelayTopics(String lists) {
    assertThatThrownBy(() -> config(lists))
        .isInstanceOf(ConfigurationException.class)
        .hasMessageContainingAll("has lists for [shop", "DELAYLINE_TOPIC names [shop, billing]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "delay-topic=orders|delay-for=1h",
        "Delay_Topic=orders|delay-for=1h",
        "delay-topic=orders|delay-for=1h|delayed-origin=shop-0-1",
        "delay-topic=orders|delay-retry=once",
        "delay-topic=orders|delay-id=a|delay-cancel=true",
        "delay-topic=orders|delay-id=a|delay-cancel=true; up-to=1768478300000 shop-0-1",
        "delay-topic=orders|delay-id=a|delay-cancel=true|delay-until=2026-01-16T00:00:00Z",
        "delay-topic=orders|delay-id=a|delay-replaces=any|delay-for=1h",
        "delay-topic=orders|delay-id=a|delay-replaces=2026-01-16T00:00:00Z|delay-for=1h"
      })
  void onlyAListingDelayTopicReachesATarget(String headers) {
    assertThat(rejection(CONFIG, "shop", headers)).isEmpty();
    assertThat(rejection(ReplicaFixture.config(SETTINGS), "billing", headers)).isEmpty();
    assertThat(rejection(CONFIG, "billing", headers))
        .contains(
            new Rejection(
                RejectReason.TARGET_NOT_ALLOWED,
                "The target 'orders' is not allowed for the delay topic billing. Write to another"
                    + " delay topic, or add the target to this one's list in"
                    + " DELAYLINE_TOPIC_TARGETS, currently: invoices."));
  }

  @Test
  void aListOnlyNarrowsTheOtherRules() {
    Config open = config("shop=*; billing=*");
    assertThat(Stream.of("payments", "events", "billing", "billing.dlt", "orders.dlt"))
        .map(target -> open.targetRules().validate("shop", target).orElseThrow().detail())
        .zipSatisfy(
            List.of(
                "TARGETS_ALLOWED", "events topic", "a delay topic", "dead-letter", "dead-letter"),
            (detail, cause) -> assertThat(detail).contains(cause));
    assertThat(ReplicaFixture.config(SETTINGS).targetRules().validate("shop", "events")).isEmpty();
  }

  @Test
  void anExhaustedRetryReachesOnlyAListedDeadLetterTopic() {
    String exhausted = "|delay-retry=once|delayed-attempt=9";
    assertThat(rejection(CONFIG, "shop", "delay-topic=orders" + exhausted).orElseThrow().topic())
        .contains("orders.dlt");

    Rejection other =
        rejection(CONFIG, "billing", "delay-topic=invoices" + exhausted).orElseThrow();
    assertThat(other.reason()).isEqualTo(RejectReason.RETRIES_EXHAUSTED);
    assertThat(other.topic()).isEmpty();
    assertThat(other.detail()).endsWith("the list of billing in DELAYLINE_TOPIC_TARGETS.");
  }

  @Test
  void deliversTheWaitingMessagesOfADelayTopicThatThisReplicaDoesNotConsume() {
    assertThat(CONFIG.targetRules().validate("removed", "orders")).isEmpty();
    assertThat(CONFIG.targetRules().validate("removed", "payments")).isPresent();
  }
}
