package io.delayline.ops.action.send;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.TableCall;
import io.delayline.adapter.aws.dynamodb.TestTable;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.feature.purge.PurgeRule;
import io.delayline.feature.requests.headers.CancelRecord;
import io.delayline.feature.requests.headers.IndexedRecord;
import io.delayline.feature.requests.index.IndexEntry;
import io.delayline.feature.tier.FakeObjectStore;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.cli.text.SendText;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.source.GroupCommit;
import io.delayline.ops.source.InMemoryCluster;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SendWiring;
import io.delayline.ops.wiring.TestInstallation;
import io.delayline.relay.headers.DecodedRecord;
import io.delayline.relay.headers.RecordDecoder;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.services.dynamodb.model.DynamoDbException;

@Timeout(120)
class SendOperationTest {
  private static final Instant NOW = OpsFixtures.NOON;
  private static final Instant DUE = NOW.plus(Duration.ofDays(1));
  private static final SourcePartition DELAY = new SourcePartition("delay", 0);
  private static final Map<String, String> SETTINGS =
      Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "orders");
  private static final RecordDecoder DECODER =
      CommandSettings.of(SETTINGS).config().recordDecoder();
  private static final String SERIES = line("daily", "\"every\":\"1d\"," + until(0));
  private static final String SKIP =
      line("daily", until(2) + ",\"headers\":{\"delay-cancel\":\"true\"}");

  private Instant now = NOW;
  private final InMemoryCluster cluster =
      new InMemoryCluster(() -> now).withTopics("delay", "orders", "audit");
  private final TestTable table = new TestTable();
  private final List<String> warnings = new CopyOnWriteArrayList<>();
  private OutgoingRecord defaults =
      new OutgoingRecord("", null, null, null, new byte[1], null, List.of());
  private OptionalLong fromLine = OptionalLong.empty();
  private Optional<SendCondition> condition = Optional.empty();
  private boolean isFile = true;
  private boolean deliverNow;
  private int indexed;

  @BeforeEach
  void startReplicas() {
    table.journal().put(new JournalEntry.Settings(Instant.EPOCH, SETTINGS, true));
  }

  @Test
  void aDryRunSelectsByItsConditionAtTheInstallationsTime() {
    now = NOW.minusSeconds(600);
    imported(
        line("waiting"), line("delivered", "\"for\":\"9m\""), line("soon", "\"for\":\"608s\""));
    now = NOW;
    String[] lines = lines("waiting", "delivered", "soon", "new");

    condition = Optional.of(SendCondition.IF_ABSENT);
    assertThat(dryRun(lines).ids()).isEqualTo(new KnownIds.IdCounts(3, 1, 0, 3, 0, 0, 0, 0, 0));
    condition = Optional.of(SendCondition.IF_PENDING);
    SendFindings found = dryRun(lines);

    assertThat(found.ids()).isEqualTo(new KnownIds.IdCounts(3, 1, 0, 3, 1, 0, 0, 0, 0));
    assertThat(found.dryRun()).isEqualTo(new DryRunResult(1, 0, 0, List.of()));
    assertThat(cluster.records("delay")).hasSize(3);
  }

  @Test
  void aConditionIsRefusedWhileTheLagStandsStill() {
    cluster.extendTo(DELAY, 7);
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThatThrownBy(() -> dryRun(line("a")))
        .hasMessageContaining("the replicas have not read 7 records");
  }

  @Test
  void aFileWithAnOldLineIsNotBegunButAPipeIs() {
    String[] lines = {line("a"), line("old", until(-365))};

    SendFindings refused = send(lines);
    assertThat(refused.result().failure()).extracting(SendResult.SendFailure::line).isNull();
    assertThat(error(refused)).startsWith("Line 2").contains("--deliver-now");
    assertThat(written()).isEmpty();

    isFile = false;
    assertThat(send(lines).result().failure())
        .extracting(SendResult.SendFailure::line)
        .isEqualTo(2L);
    fromLine = OptionalLong.of(2);
    deliverNow = true;
    assertThat(send(lines).succeeded()).isTrue();
    assertThat(written()).containsExactly("a", "old");
  }

  @Test
  void aTimeIsComparedWithTheStartAndASeriesMayBeginInThePast() {
    isFile = false;
    cluster.onProduce(_ -> now = DUE.plusSeconds(3_600));

    assertThat(
            send(line("a"), line("b"), line("c", "\"every\":\"1d\"," + until(-9))).result().sent())
        .isEqualTo(3);
  }

  @Test
  void anOldLineIsBadOnlyIfTheConditionSelectsIt() {
    imported(line("a"));
    now = DUE.plusSeconds(3_600);
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThat(
            Objects.requireNonNull(send(line("b", until(5)), line("a"), line("old")).refusal())
                .errors())
        .extracting(DryRunResult.LineError::line)
        .containsExactly(3L);
    assertThat(send(line("b", until(5)), line("a")).succeeded()).isTrue();
    assertThat(written()).containsExactly("a", "b");
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true"})
  void aRepeatedInputStopsBeforeItsFirstLine(boolean file, boolean isIndexed) {
    isFile = file;
    send(line("a"));
    if (isIndexed) {
      intake();
    }

    assertThat(error(send(line("new"), line("a"))))
        .contains("Line 2", "--if-absent", "--if-pending", "--from-line 1");
    assertThat(send(line("a", "\"for\":\"1h\"")).succeeded()).isFalse();
    assertThat(dryRun(line("a")).succeeded()).isFalse();
    assertThat(written()).containsExactly("a");

    assertThat(send(line("a", until(3))).succeeded()).isTrue();
    fromLine = OptionalLong.of(1);
    assertThat(send(line("a")).succeeded()).isTrue();
    assertThat(warnings).isEmpty();
  }

  @Test
  void aPurgedOrCancelledMessageOrASeriesIsNoRepeat() {
    imported(line("purged"));
    purge();
    imported(line("cancelled"), SERIES);
    application("cancelled", "delay-cancel", "true");

    assertThat(send(line("purged"), line("cancelled"), SERIES).result().sent()).isEqualTo(3);
  }

  @Test
  void aSecondInputMayNotReuseTheNumbersOfTheFirst() {
    defaults =
        new OutgoingRecord(
            "orders", DueHeaders.at(DUE.toString()), "x", null, new byte[1], null, List.of());
    imported("{\"value\":1}");

    assertThat(error(send("{\"value\":2}"))).contains("another --id");
  }

  @Test
  void aPlainSendSaysThatItCannotCheckAndAConditionStops() {
    String unindexed = line("a").replace("orders", "audit");
    assertThat(ids(send(unindexed, line(""))).unrecognizable()).isOne();
    assertThat(warnings).singleElement().asString().contains("cannot check", "index is off");
    intake();
    warnings.clear();
    table.during(
        TableCall.READ_INDEX,
        () -> {
          throw new ServiceUnavailableException("throttled");
        });

    assertThat(send(line("b")).succeeded()).isTrue();
    assertThat(warnings).singleElement().asString().contains("cannot check", "Looking up");

    intake();
    condition = Optional.of(SendCondition.IF_ABSENT);
    assertThat(error(send(line("c")))).contains("Looking up the ids failed");
    assertThat(error(send(unindexed))).contains("index is off");
  }

  @Test
  void aPlainSendLooksUpOnlyItsFirstIdsAndAConditionSharesItsCalls() {
    String[] lines =
        lines(IntStream.range(0, 2_500).mapToObj("id%d"::formatted).toArray(String[]::new));
    assertThat(send(lines).ids())
        .isEqualTo(new KnownIds.IdCounts(0, 1_000, 1_500, 0, 0, 0, 0, 0, 0));
    intake();
    int before = table.calls(TableCall.READ_INDEX);
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThat(ids(send(lines)).known()).isEqualTo(2_500);
    assertThat(table.calls(TableCall.READ_INDEX) - before).isLessThan(lines.length / 5);
  }

  @Test
  void aRefusedStatementDoesNotMeanAbsent() {
    imported(line("a"));
    table.duringNext(
        TableCall.READ_INDEX,
        () -> {
          throw DynamoDbException.builder()
              .statusCode(400)
              .awsErrorDetails(AwsErrorDetails.builder().errorCode("AccessDeniedException").build())
              .build();
        });
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThat(send(lines("a", "b")).succeeded()).isTrue();
    assertThat(written()).containsExactly("a", "b");
  }

  @Test
  void ifAbsentSendsAPurgedOrExpiredIdUnlessItWasCancelledOrDelivered() {
    now = NOW.minus(Duration.ofDays(60));
    imported(line("expired", "\"for\":\"1h\""));
    now = NOW.minusSeconds(600);
    imported(line("purged"), line("cancelled"), line("delivered", "\"for\":\"1m\""), SERIES);
    application("cancelled", "delay-cancel", "true");
    intake();
    now = NOW;
    purge();
    condition = Optional.of(SendCondition.IF_ABSENT);
    String[] lines = {
      line("expired"), line("purged"), line("cancelled"), line("delivered"), SERIES
    };

    assertThat(imported(lines).ids()).isEqualTo(new KnownIds.IdCounts(2, 3, 0, 2, 0, 2, 0, 0, 0));
    assertThat(written()).endsWith("expired", "purged", "daily");
    assertThat(send(lines).result().sent()).isZero();
  }

  @Test
  void ifAbsentHasAShortDelayIndexedAndReadsAPaddedTopic() {
    condition = Optional.of(SendCondition.IF_ABSENT);
    String[] lines = {line("now", "\"for\":\"0s\""), line("later").replace("orders", "orders  ")};

    imported(lines);
    assertThat(send(lines).succeeded()).isTrue();
    assertThat(written()).containsExactly("now replaces", "later");
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 1", "2, 1", "3, 1", "4, 1", "1, 2", "3, 4"})
  void anInterruptedImportOfAnExportIsCompleted(int sentBefore, long continuedAt) {
    String[] export = {
      SERIES, SKIP, line("a"), line("a", "\"until\":\"" + NOW.plusSeconds(60) + "\"")
    };
    condition = Optional.of(SendCondition.IF_ABSENT);
    imported(Arrays.copyOf(export, sentBefore));
    fromLine = OptionalLong.of(continuedAt);

    assertThat(send(export).succeeded()).isTrue();
    assertThat(written()).containsExactly("daily", "daily cancel", "a", "a");
  }

  /** A short hash of the due time can mistake these two for each other. */
  @Test
  void theLinesOfAnIdAreToldApartByTheirExactDueTimes() {
    String first = line("a", "\"until\":\"" + NOW.plusSeconds(92_161) + "\"");
    String second = line("a", "\"until\":\"" + NOW.plusSeconds(123_269) + "\"");
    condition = Optional.of(SendCondition.IF_ABSENT);
    imported(first);

    assertThat(send(first, second).succeeded()).isTrue();
    assertThat(written()).containsExactly("a", "a");
  }

  @Test
  void noLineIsSentForAnIdThatTheApplicationHasUsedOrCancelled() {
    imported(line("used", until(7)), line("cancelled"));
    now = now.plusSeconds(1);
    application("cancelled", "delay-cancel", "true");
    intake();
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThat(
            ids(send(
                    line("used"),
                    line("used", until(1)),
                    line("cancelled"),
                    line("cancelled", until(1))))
                .skipped())
        .isEqualTo(4);
  }

  @Test
  void aGeneratedIdIsSkippedOnlyIfThisInstallationHasItsMessage() {
    imported(line(""), line("", until(1)), line("").replace("\"value\":1", "\"value\":2"));
    String[] export = lines("delay-0-0", "delay-0-1", "delay-0-2", "delay-0-99");

    condition = Optional.of(SendCondition.IF_PENDING);
    assertThat(ids(send(export)).notReplaceable()).isOne();
    condition = Optional.of(SendCondition.IF_ABSENT);
    imported(export);
    assertThat(written()).containsExactly("", "", "", "delay-0-1", "delay-0-2", "delay-0-99");

    purge();
    assertThat(ids(send(export[0])).purged()).isOne();
  }

  @Test
  void aGeneratedIdIsFoundInTheTableAfterItsRecordIsDeleted() {
    imported(line(""));
    DelayedMessage message =
        decode(cluster.records("delay").getFirst()).messageToDeliver().orElseThrow();
    Bundle bundle =
        new BundlePacker(new BundleCodec(), 61_440).pack(List.of(message)).getFirst().bundle();
    table.editor().putRow(RowPartitionKey.of(message, 1), "row", bundle.bytes());
    cluster.deleteBefore(DELAY, 1);
    condition = Optional.of(SendCondition.IF_ABSENT);

    assertThat(ids(send(line("delay-0-0"))).known()).isOne();
  }

  @Test
  void ifPendingSkipsAndCountsWhatItCannotReplace() {
    imported(
        SERIES, SERIES.replace("daily", "other"), line("one"), line("two"), line("two", until(1)));
    condition = Optional.of(SendCondition.IF_PENDING);

    SendFindings found = send(line("one"), line("two"), line("other"), SERIES, SKIP);

    assertThat(ids(found).notReplaceable()).isEqualTo(2);
    assertThat(written().subList(5, 8)).containsExactly("one replaces", "daily", "daily cancel");
    assertThat(warnings)
        .satisfiesExactly(
            each -> assertThat(each).contains("Line 2", "several"),
            each -> assertThat(each).contains("Line 3", "running series"));
  }

  @Test
  void ifPendingSkipsAnIdThatIsCancelledDuringItsLookup() {
    imported(lines("a", "b"));
    condition = Optional.of(SendCondition.IF_PENDING);
    table.duringNext(TableCall.READ_INDEX, () -> application("b", "delay-cancel", "true"));

    send(lines("a", "b"));

    assertThat(written()).containsExactly("a", "b", "b cancel", "a replaces");
  }

  /** The application writes for b just before and just after the replacement of b. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          cancel         |         | b cancel
          cancel message |         | b cancel,b
          cancel         | message | b cancel,b
          message        | message | b
          cancel         | replace |
          by-due         |         | b cancel,b cancel
          other-due      |         | b cancel
                         | cancel  |
          """)
  void ifPendingRepeatsWhatItsReplacementHasOvertaken(
      @Nullable String before, @Nullable String after, @Nullable String repeated) {
    imported(lines("a", "b"));
    condition = Optional.of(SendCondition.IF_PENDING);
    Deque<String> steps =
        new ArrayDeque<>(List.of(Objects.toString(before, ""), Objects.toString(after, "")));
    List<String> all = new ArrayList<>();
    cluster.onProduce(record -> {
      all.add(describe(record));
      Stream.ofNullable(steps.poll())
          .flatMap(step -> Stream.of(step.split(" ")))
          .forEach(this::act);
      now = now.plusSeconds(1);
    });

    assertThat(send(lines("a", "b")).succeeded()).isTrue();

    assertThat(String.join(",", all.subList(2, all.size())))
        .isEqualTo(Objects.toString(repeated, ""));
    assertThat(
            cluster.records("delay").stream()
                .skip(2)
                .filter(each -> describe(each).equals("b"))
                .map(each -> decode(each).messageToDeliver().orElseThrow().due())
                .distinct())
        .hasSize(Objects.equals(before, after) ? 2 : (before + after).contains("message") ? 1 : 0);
  }

  private void act(String step) {
    switch (step) {
      case "cancel" -> application("b", "delay-cancel", "true");
      case "message" -> application("b", "delay-for", "2h");
      case "replace" -> application("b", "delay-for", "2h", "delay-replaces", "any");
      case "by-due" -> application("b", "delay-cancel", "true", "delay-until", DUE.toString());
      case "other-due" ->
          application("b", "delay-cancel", "true", "delay-until", DUE.plusSeconds(9).toString());
      default -> assertThat(step).isEmpty();
    }
  }

  @Test
  void ifPendingFailsIfAnOpenTransactionMayHideACancel() {
    imported(line("a"));
    condition = Optional.of(SendCondition.IF_PENDING);
    cluster.onProduce(record -> cluster.openTransactionAt(DELAY, record.origin().offset()));

    assertThat(send(line("a")).succeeded()).isFalse();
    assertThat(warnings).singleElement().asString().contains("may have overtaken a cancel");
  }

  @Test
  void aDryRunSaysThatASeriesReplacesWhatItsIdHas() {
    imported(line("daily"));

    SendFindings found = dryRun(SERIES);

    assertThat(SendText.effects(found.summary(), ids(found), condition, true).getLast())
        .contains("A series replaces everything")
        .doesNotContain("further message");
  }

  private static String error(SendFindings found) {
    return Objects.requireNonNull(found.result().failure()).error();
  }

  private static KnownIds.IdCounts ids(SendFindings found) {
    return Objects.requireNonNull(found.ids());
  }

  private static String until(int daysAfterDue) {
    return "\"until\":\"%s\"".formatted(DUE.plus(Duration.ofDays(daysAfterDue)));
  }

  private static String line(String id) {
    return line(id, until(0));
  }

  private static String line(String id, String time) {
    return "{\"topic\":\"orders\",\"id\":\"%s\",\"value\":1,%s}".formatted(id, time);
  }

  private static String[] lines(String... ids) {
    return Stream.of(ids).map(SendOperationTest::line).toArray(String[]::new);
  }

  private void application(String id, String... namesAndValues) {
    List<Header> headers =
        new ArrayList<>(List.of(Header.of("delay-topic", "orders"), Header.of("delay-id", id)));
    for (int i = 0; i < namesAndValues.length; i += 2) {
      headers.add(Header.of(namesAndValues[i], namesAndValues[i + 1]));
    }
    cluster.append(
        DELAY, new SourceRecord(new RecordOrigin("delay", 0, 0), now, new byte[1], null, headers));
  }

  /** Purges everything that has been written. */
  private void purge() {
    table.setPurges(
        List.of(
            new PurgeRule(
                "5f3a9c1e",
                "orders",
                NOW.minusSeconds(3_600),
                now,
                now,
                now.plus(Duration.ofDays(400)))));
    now = now.plusSeconds(30);
  }

  private static DecodedRecord decode(SourceRecord record) {
    return DECODER.decode(record, record.timestamp());
  }

  /** Indexes and commits the new records, as a replica does. It writes no markers. */
  private void intake() {
    List<SourceRecord> records = cluster.records("delay");
    for (; indexed < records.size(); indexed++) {
      DecodedRecord decoded = decode(records.get(indexed));
      if (decoded instanceof IndexedRecord(IndexEntry entry, _)) {
        table.idIndex().put(entry, DUE);
      } else if (decoded instanceof CancelRecord(var cancel, _)) {
        table.idIndex().put(IndexEntry.skip(cancel.subject(), cancel.position()), DUE);
      }
    }
    cluster.setCommit(DELAY, Optional.of(GroupCommit.at(indexed)));
  }

  private List<String> written() {
    return cluster.records("delay").stream().map(SendOperationTest::describe).toList();
  }

  private static String describe(SourceRecord record) {
    return Header.lastText(record.headers(), "delay-id").orElse("")
        + Header.lastText(record.headers(), "delay-replaces").map(_ -> " replaces").orElse("")
        + Header.lastText(record.headers(), "delay-cancel").map(_ -> " cancel").orElse("");
  }

  private SendFindings imported(String... lines) {
    SendFindings found = send(lines);
    assertThat(found.succeeded()).as("%s", found).isTrue();
    intake();
    return found;
  }

  private SendFindings send(String... lines) {
    try (var stop = new StopSignal()) {
      return operation(lines).send(0, stop);
    }
  }

  private SendFindings dryRun(String... lines) {
    return operation(lines).dryRun();
  }

  private SendOperation operation(String... lines) {
    byte[] text = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    var bytes = new SendInput.Bytes(() -> new ByteArrayInputStream(text), isFile);
    var input = new SendInput.Lines(bytes, defaults, true, fromLine, condition, deliverNow);
    InstallationPorts ports =
        TestInstallation.of(
            SETTINGS,
            cluster,
            InMemoryTable.of(table, new FakeObjectStore()),
            TestInstallation.IDLE_REPLICAS,
            () -> now);
    return SendWiring.operation(ports, input, Optional.empty(), warnings::add, _ -> {});
  }
}
