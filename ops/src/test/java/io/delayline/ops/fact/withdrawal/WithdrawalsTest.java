package io.delayline.ops.fact.withdrawal;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.feature.requests.marker.CancelKey;
import io.delayline.feature.requests.marker.MarkerState;
import io.delayline.feature.requests.series.SeriesState;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.order.RecordPosition;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class WithdrawalsTest {
  private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant DUE = NOON.plusSeconds(3_600);

  private final ArrivalFixture stores = new ArrivalFixture();
  private final DelayedMessage message = writtenAt(NOON);

  private static DelayedMessage writtenAt(Instant time) {
    var origin = new RecordOrigin("delay", 0, time.getEpochSecond());
    return new DelayedMessage(
        new SourceRecord(origin, time, null, null, List.of()),
        new DeliveryTarget("orders", null),
        new MessageId("a", DUE));
  }

  /** Asks as {@code pending}, {@code find} and {@code cancel --file} do, which must agree. */
  private boolean arrives(DelayedMessage asked) {
    boolean arrives = stores.query().willArrive(asked);
    assertThat(List.of(stores.query(), stores.sharedQuery(Long.MAX_VALUE)))
        .map(query -> !query.isCancelled(Withdrawals.identify(asked)))
        .containsOnly(arrives);
    return arrives;
  }

  @Test
  void aMarkerCancelsAMessageAndAnOccurrence() {
    DelayedMessage occurrence = stores.define(writtenAt(NOON.minusSeconds(1)));

    stores.table.editor().cancel(message);

    assertThat(arrives(message)).isFalse();
    assertThat(arrives(occurrence)).isFalse();
  }

  @ParameterizedTest
  @EnumSource(MarkerState.class)
  void aLaterDefinitionsMarkerCountsInAnyStateButOnlyAfterAMove(MarkerState state) {
    DelayedMessage redefined = stores.define(writtenAt(NOON.plusSeconds(60)));
    stores.markDefinition(redefined, state);
    assertThat(arrives(redefined)).isTrue();

    stores.table.editor().cancel(message);
    assertThat(arrives(redefined)).isFalse();
    assertThat(
            stores
                .query()
                .markers()
                .markersOf(
                    CancelKey.of(redefined), Optional.of(RecordPosition.of(redefined.source()))))
        .isNotEmpty();
    assertThat(arrives(stores.define(writtenAt(NOON.plusSeconds(61))))).isTrue();
  }

  @Test
  void omitsTheCopyOfAnOccurrenceThatThePreviousDefinitionHasClaimed() {
    DelayedMessage occurrence = stores.define(message);
    stores.table.idIndex().startAfter(SeriesStore.entryOf(occurrence), DUE);

    assertThat(stores.query().willArrive(occurrence)).isFalse();
  }

  @Test
  void omitsAnOverdueOccurrenceOnceALaterOneIsClaimed() {
    DelayedMessage occurrence = stores.define(message);
    var _ = stores.table.idIndex().claim(SeriesStore.entryOf(occurrence), DUE, "token");
    assertThat(stores.query().willArrive(occurrence)).isTrue();

    var _ =
        stores
            .table
            .idIndex()
            .claim(SeriesStore.entryOf(occurrence), DUE.plusSeconds(3_600), "next");
    assertThat(stores.query().willArrive(occurrence)).isFalse();
  }

  @Test
  void omitsAnOccurrenceThatALateClaimHasSkipped() {
    DelayedMessage occurrence = stores.define(message);
    SeriesStore index = stores.table.idIndex();
    Instant afterOutage = DUE.plusSeconds(600);
    SeriesState late =
        index.claim(SeriesStore.entryOf(occurrence), NOON, "token", afterOutage).orElseThrow();
    assertThat(stores.query().willArrive(occurrence)).isTrue();

    assertThat(index.markContinued(late, afterOutage)).isTrue();

    assertThat(stores.query().willArrive(occurrence)).isFalse();
    assertThat(index.claim(SeriesStore.entryOf(occurrence), DUE, "next", afterOutage)).isEmpty();
  }

  @Test
  void aStoppedSeriesStaysStopped() {
    DelayedMessage occurrence = stores.define(message);
    assertThat(arrives(occurrence)).isTrue();

    var _ =
        stores
            .table
            .idIndex()
            .end(SeriesStore.entryOf(occurrence), NOON.plusSeconds(1), SeriesState.OPEN);
    assertThat(arrives(occurrence)).isFalse();
  }

  private boolean isKnownAfterCancel(String id, Header... headers) {
    Instant noon = Instant.parse("2026-06-01T12:00:00Z");
    var cancelled =
        new DelayedMessage(
            new SourceRecord(new RecordOrigin("delay", 0, 7), noon, null, null, List.of(headers)),
            new DeliveryTarget("orders", null),
            new MessageId(id, noon.plusSeconds(60)));
    stores.table.editor().cancel(cancelled);
    return stores.sharedQuery(Long.MAX_VALUE).isKnownCancelled(cancelled);
  }

  @Test
  void knowsTheCancelOfAMessageWithAnId() {
    assertThat(isKnownAfterCancel("a")).isTrue();
    assertThat(stores.table.calls(TableCall.READ_LOG)).isEqualTo(4);
  }

  @Test
  void readsNothingForAMessageWithoutAnId() {
    assertThat(isKnownAfterCancel(new RecordOrigin("delay", 0, 7).toString())).isFalse();
    assertThat(stores.table.calls(TableCall.READ_LOG)).isZero();
  }

  @Test
  void neverKnowsAnOccurrenceAsCancelled() {
    assertThat(isKnownAfterCancel("a", Header.of("delay-every", "1m"))).isFalse();
  }
}
