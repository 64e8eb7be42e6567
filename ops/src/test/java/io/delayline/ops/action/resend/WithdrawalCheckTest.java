package io.delayline.ops.action.resend;

import static io.delayline.ops.OpsFixtures.NOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.CancelMarker;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.Bundle;
import io.delayline.model.DeadLetter;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.Rejection;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.model.TopicPatterns;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.action.resend.ResendRecordBuilder.NotResendableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.id.IdRecords;
import io.delayline.ops.fact.withdrawal.Withdrawals;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.source.table.Table;
import io.delayline.order.RecordPosition;
import io.delayline.relay.delivery.OutgoingHeaders;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A message is written at noon and is due in an hour. No replica has read any request. */
class WithdrawalCheckTest {
  private static final Instant DUE = NOON.plusSeconds(3_600);
  private static final Instant NEVER = Instant.parse("2100-01-01T00:00:00Z");
  private static final Map<String, String> SETTINGS =
      Map.of(
          "DELAYLINE_TOPIC", "delay,billing",
          "DELAYLINE_TOPIC_TARGETS", "delay=orders,audit; billing=invoices",
          "DELAYLINE_RETRY_SLOW", "1h");

  /** A dead letter with its headers, and the id by which a request by due time names it. */
  enum Letter {
    FROM_INTAKE(RejectReason.BAD_HEADER, "a", "for=1h typo=x"),
    FROM_DELIVERY(RejectReason.TARGET_UNKNOWN, "a", "for=1h"),
    EXPIRED(RejectReason.EXPIRED, "a", "for=1h expires-after=1s"),
    OCCURRENCE(RejectReason.TARGET_REFUSED, "a", "until=" + DUE),
    RETRY(RejectReason.TARGET_REFUSED, "a#1", "retry=slow"),
    ORDER_UNKNOWN(RejectReason.ORDER_UNKNOWN, "a", "for=1h");

    final RejectReason code;
    final String id;
    final String headers;

    Letter(RejectReason code, String id, String headers) {
      this.code = code;
      this.id = id;
      this.headers = headers;
    }
  }

  enum Way {
    CANCEL_BY_ID,
    CANCEL_BY_DUE_TIME,
    REPLACEMENT_BY_ID,
    REPLACEMENT_BY_DUE_TIME,
    NEW_SCHEDULE,
    PURGE
  }

  private final InMemoryCluster cluster =
      new InMemoryCluster(InstantSource.fixed(NOON)).withTopics("delay", "billing");
  private TestTable table = new TestTable();
  private Instant keptSince = Instant.MIN;
  private WithdrawalCheck check = newCheck(SETTINGS, cluster, table, keptSince);
  private String topic = "delay";
  private int partition;
  private int offset;

  static WithdrawalCheck newCheck(
      Map<String, String> settings, Cluster cluster, TestTable items, Instant keptSince) {
    Map<String, String> all = new HashMap<>(settings);
    all.put("DELAYLINE_CANCEL", "on");
    Table table = InMemoryTable.of(items, ObjectStore.NONE);
    var stored =
        new StoredRequests(
            table,
            Withdrawals.forFew(table, InstantSource.fixed(NOON)),
            TopicPatterns.ALL,
            Deadline.after(Deadline.UNLIMITED));
    return new WithdrawalCheck(
        new IdRecords(cluster, OpsFixtures.sharedSettings(all)),
        stored,
        _ -> keptSince,
        Deadline.UNLIMITED);
  }

  private void index(IndexEntry entry) {
    table.idIndex().put(entry, NEVER);
  }

  private void purge(PurgeRule rule) {
    table.setPurges(List.of(rule));
  }

  private static SourceRecord rejectOccurrence(SourceRecord definition, Instant due) {
    List<Header> single =
        OpsFixtures.headers(
            "delay-topic", "orders", "delay-id", "a", "delay-until", due.toString());
    return reject(
        new SourceRecord(definition.origin(), NOON, null, null, single),
        RejectReason.TARGET_REFUSED);
  }

  /** Takes headers such as "for=1h". Later ones replace the default target and id. */
  private SourceRecord write(Instant at, String headers) {
    Map<String, String> values = new LinkedHashMap<>();
    for (String header : ("topic=orders id=a " + headers).split(" ", -1)) {
      values.put("delay-" + header.split("=", 2)[0], header.split("=", 2)[1]);
    }
    List<Header> list = new ArrayList<>();
    values.forEach((name, value) -> list.add(Header.of(name, value)));
    var record =
        new SourceRecord(new RecordOrigin(topic, partition, offset++), at, null, null, list);
    cluster.put(record);
    return record;
  }

  private static SourceRecord reject(SourceRecord record, RejectReason code) {
    var headers = OutgoingHeaders.rejected(DeadLetter.of(record, new Rejection(code, "No.")));
    Instant at = code == RejectReason.BAD_HEADER ? record.timestamp() : DUE.plusSeconds(60);
    return new SourceRecord(new RecordOrigin("delay.dlt", 0, 0), at, null, null, headers);
  }

  private SourceRecord reject(Letter kind) {
    return reject(write(NOON, kind.headers), kind.code);
  }

  private void withdraw(Way way, String id, Instant at) {
    switch (way) {
      case CANCEL_BY_ID -> write(at, "cancel=true");
      case CANCEL_BY_DUE_TIME -> write(at, "id=" + id + " cancel=true until=" + DUE);
      case REPLACEMENT_BY_ID -> write(at, "replaces=any for=1d");
      case REPLACEMENT_BY_DUE_TIME -> write(at, "id=" + id + " for=1d replaces=" + DUE);
      case NEW_SCHEDULE -> index(entryOf(write(at, "every=2h")));
      case PURGE ->
          purge(
              new PurgeRule("p", "orders", NOON.minusSeconds(60), at, at, at.plusSeconds(999_999)));
    }
  }

  private PlannedResend plan(SourceRecord letter, HeaderOverrides overrides) {
    check = newCheck(SETTINGS, cluster, table, keptSince);
    return new ResendPlanner(
            _ -> Optional.of(letter), new PositionLookup(_ -> Optional.empty()), overrides, check)
        .plan(List.of(OpsFixtures.metadata(letter)))
        .getFirst();
  }

  private Withdrawal judge(SourceRecord letter) {
    return plan(letter, new HeaderOverrides(Map.of(), Set.of())).withdrawals().getFirst();
  }

  static Stream<Arguments> pairs() {
    return Stream.of(Letter.values())
        .flatMap(letter -> Stream.of(Way.values()).map(way -> Arguments.of(letter, way)));
  }

  @ParameterizedTest
  @MethodSource("pairs")
  void aLaterWithdrawalHoldsForEveryCopyAndAnEarlierOneForNone(Letter kind, Way way) {
    withdraw(way, kind.id, NOON.minusSeconds(1));
    SourceRecord letter = reject(kind);
    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);

    withdraw(way, kind.id, DUE.plusSeconds(600)); // too late, or not found
    if (way == Way.NEW_SCHEDULE) {
      assertThat(judge(letter)).as("an unchanged schedule").isEqualTo(Withdrawal.NONE);
      write(DUE.plusSeconds(700), "every=3h");
    }

    for (Map<String, String> set :
        List.of(
            Map.<String, String>of(),
            Map.of("delay-for", "0s"),
            Map.of("delay-topic", "audit", "delay-for", "2d"))) {
      PlannedResend plan = plan(letter, new HeaderOverrides(set, Set.of()));
      assertThat(plan.isWithdrawn()).as("with %s", set).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void aRejectedCopyIsJudgedByTheRequestsSinceItsResend(Way way) {
    SourceRecord letter =
        reject(write(NOON, "until=" + DUE + " typo=x replaces=any"), RejectReason.BAD_HEADER);
    var overrides = new HeaderOverrides(Map.of(), Set.of("delay-typo"));
    SourceRecord copy = build(letter, overrides).getFirst();
    var resent =
        new SourceRecord(
            new RecordOrigin("delay", 0, offset++), copy.timestamp(), null, null, copy.headers());
    cluster.put(resent);
    SourceRecord again = reject(resent, RejectReason.TARGET_REFUSED);
    assertThat(judge(again)).isEqualTo(Withdrawal.NONE);

    withdraw(way, "a", DUE.plusSeconds(600));

    assertThat(build(again, overrides)).isEmpty();
  }

  private List<SourceRecord> build(SourceRecord letter, HeaderOverrides overrides) {
    PlannedResend plan = plan(letter, overrides);
    try {
      return new ResendRecordBuilder(Map.of("delay", "delay.dlt"), overrides, check.decoder())
          .build(letter, plan, NOON.plusSeconds(60));
    } catch (NotResendableException e) {
      throw new IllegalStateException(e.getMessage(), e);
    }
  }

  @Test
  void aRequestForTheCorrectedTargetCounts() {
    SourceRecord letter = reject(write(NOON, "topic=ordres for=1h"), RejectReason.BAD_HEADER);
    write(NOON.plusSeconds(1), "cancel=true until=" + DUE);
    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);
    assertThat(build(letter, new HeaderOverrides(Map.of("delay-topic", "orders"), Set.of())))
        .isEmpty();
  }

  @Test
  void aRequestCountsHoweverItsHeadersAreSpelled() {
    SourceRecord letter = reject(Letter.FROM_INTAKE);
    write(NOON.plusSeconds(1), "topic=orders\t id=\"a\" cancel=true");
    assertThat(judge(letter)).isInstanceOf(Withdrawal.Found.class);
  }

  @Test
  void otherRecordsWithdrawNothing() {
    SourceRecord letter = reject(Letter.FROM_INTAKE);
    write(NOON.plusSeconds(1), "for=1h");
    write(NOON.plusSeconds(1), "cancel=true id=b");
    write(NOON.plusSeconds(1), "cancel=true topic=audit");
    write(NOON.plusSeconds(1), "cancel=true until=" + DUE.plusMillis(1));
    topic = "billing";
    write(NOON.plusSeconds(1), "cancel=true");
    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);
  }

  @Test
  void anOccurrenceOutlastsItsDefinitionBeingSentAgainButNotAStop() {
    SourceRecord definition = write(NOON, "every=1h");
    SourceRecord letter = rejectOccurrence(definition, DUE);
    write(DUE.plusSeconds(600), "every=60m");
    index(entryOf(definition));
    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);

    write(DUE.plusSeconds(700), "cancel=true");
    write(DUE.plusSeconds(800), "every=1h");
    assertThat(judge(letter)).asString().contains("the cancel delay-0-2");
  }

  @Test
  void anOccurrenceOutlastsAStartOnTheTimesThatItsDefinitionHasInherited() {
    SourceRecord definition = write(NOON, "every=1h");
    Instant due = NOON.plusSeconds(600);
    SourceRecord letter = rejectOccurrence(definition, due);
    write(DUE.plusSeconds(60), "every=1h until=" + due + " ends=" + DUE.plusSeconds(86_400));
    assertThat(judge(letter)).as("without the phase").isInstanceOf(Withdrawal.Found.class);

    index(entryOf(definition).withScheduled(Optional.of(new MessageId("a", due))));

    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);
  }

  private IndexEntry entryOf(SourceRecord record) {
    return ((IndexedRecord) check.decoder().decode(record, record.timestamp())).entry();
  }

  @Test
  void theTableStandsInForRecordsThatTheDelayTopicHasDeleted() {
    SourceRecord letter = reject(Letter.FROM_INTAKE);
    SourceRecord cancel = write(NOON.plusSeconds(1), "cancel=true");
    cluster.deleteBefore(SourcePartition.of(cancel.origin()), offset);

    index(entryOf(cancel));
    assertThat(judge(letter)).isInstanceOf(Withdrawal.Found.class);
    table = new TestTable();
    var key = new CancelKey("orders", new MessageId("a", DUE));
    table.markers().putCancelled(CancelMarker.of(key, RecordPosition.of(cancel)), NEVER);
    assertThat(judge(letter)).isInstanceOf(Withdrawal.Found.class);
  }

  @Test
  void aDeadLetterThatHasOutlastedAllRequestsIsSentOnlyWithoutItsId() {
    SourceRecord letter = reject(Letter.FROM_DELIVERY);
    keptSince = DUE.plusSeconds(600);
    assertThatThrownBy(() -> build(letter, new HeaderOverrides(Map.of(), Set.of())))
        .hasMessageContaining("--unset delay-id");
    assertThat(build(letter, new HeaderOverrides(Map.of(), Set.of("delay-id")))).hasSize(1);
  }

  @Test
  void aPurgeMayCoverADeadLetterWithoutATimestamp() {
    SourceRecord stamped = reject(Letter.FROM_DELIVERY);
    List<Header> headers = stamped.headers().subList(0, stamped.headers().size() - 1);
    var letter = new SourceRecord(stamped.origin(), stamped.timestamp(), null, null, headers);
    assertThat(judge(letter)).isEqualTo(Withdrawal.NONE);
    withdraw(Way.PURGE, "a", NOON);
    assertThat(judge(letter)).isInstanceOf(Withdrawal.Unknown.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {-2_000, 0, 2_000})
  void onlyTheCodeOrderUnknownIsSentDespiteACloseRequest(int millis) {
    SourceRecord message = write(NOON, "for=1h");
    partition = 1;
    write(NOON.plusMillis(millis), "cancel=true");
    assertThat(judge(reject(message, RejectReason.ORDER_UNKNOWN))).isEqualTo(Withdrawal.NONE);
    assertThat(judge(reject(message, RejectReason.TARGET_NOT_ALLOWED)))
        .isInstanceOf(Withdrawal.Unknown.class);

    write(NOON.plusMillis(2_001), "cancel=true");
    assertThat(judge(reject(message, RejectReason.ORDER_UNKNOWN)))
        .isInstanceOf(Withdrawal.Found.class);
  }

  @Test
  void theCopyOfAReplacementWithAnUnknownOrderReplacesNothing() {
    SourceRecord letter = reject(write(NOON, "for=1h replaces=any"), RejectReason.ORDER_UNKNOWN);
    assertThat(build(letter, new HeaderOverrides(Map.of(), Set.of())).getFirst().headers())
        .map(Header::name)
        .containsExactly("delay-topic", "delay-id", "delay-until");
  }

  @Test
  void aMessageInABundleIsJudgedToo() {
    SourceRecord record = write(NOON, "for=1h");
    var message = check.decoder().decode(record, NOON).messageToDeliver().orElseThrow();
    Bundle bundle =
        new BundlePacker(new BundleCodec(), 61_440).pack(List.of(message)).getFirst().bundle();
    var letter =
        new SourceRecord(
            new RecordOrigin("delay.dlt", 0, 0),
            DUE,
            null,
            bundle.bytes(),
            OpsFixtures.headers("delayed-error", "UNREADABLE", "delayed-origin", "table-1#0-k"));
    var unchanged = new HeaderOverrides(Map.of(), Set.of());
    assertThat(build(letter, unchanged)).hasSize(1);
    write(NOON.plusSeconds(1), "cancel=true");
    assertThat(build(letter, unchanged)).isEmpty();
  }

  @Test
  void aRequestDuringTheResendStopsTheCopy() throws Exception {
    var batch = List.of(plan(reject(Letter.FROM_INTAKE), new HeaderOverrides(Map.of(), Set.of())));
    write(DUE, "cancel=true id=b");
    SourceRecord own = write(DUE, "replaces=any for=1h");
    check.requireNoNewRequest(batch, Set.of(own.origin()));

    write(DUE, "cancel=true");

    assertThatThrownBy(() -> check.requireNoNewRequest(batch, Set.of()))
        .hasMessageContaining("Repeat the resend");
  }
}
