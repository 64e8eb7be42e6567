package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.app.KafkaAdapters;
import io.delayline.model.Header;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.cli.text.SendText;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.TopicFacts;
import java.io.ByteArrayInputStream;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BulkSenderTest {
  private static final String VALID = "{\"value\":1}\n";

  private TopicFacts delayTopic =
      new TopicFacts(
          false, 1, Map.of("max.message.bytes", "1000", "compression.type", "uncompressed"));

  private final List<String> warnings = new ArrayList<>();
  private Function<Map<String, String>, SettingsTimeline> rules = OpsFixtures::sharedSettings;
  private boolean replaces;
  private Map<String, String> settings = Map.of("DELAYLINE_CANCEL", "off");
  private @Nullable Header defaultDue = DueHeaders.after("1s");
  private TopicFacts target = new TopicFacts(false, 4, Map.of("cleanup.policy", "compact"));
  private MockProducer<byte[], byte[]> producer =
      new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "until":1767225600                     | BAD_TIME       | not seconds
          "for":"500d"                           | TOO_FAR        | the maximum delay is 400d
          "id":"a","every":"1h"                  | BAD_HEADER     | DELAYLINE_ID_INDEX
          "every":"1h"                           | BAD_ID         | A series needs an id
          "zone":"Europe/Berlin"                 | BAD_HEADER     | requires delay-cron
          "level":19                             | BAD_TIME       | from 1 to 18
          "partition":4                          | BAD_PARTITION  | from 0 to 3
          "headers":{"delay-fro":"1s"}           | BAD_HEADER     | delay-fro
          "key":null                             | TARGET_REFUSED | compacted
          "until":1600000000000,"headers":{"delay-expires-after":"1m"} | EXPIRED | a later time
          """)
  void sendsARecordThatWillBeRejectedAndWarnsOnce(String fields, String code, String reason) {
    SendText text = send(VALID + ("{\"value\":1," + fields + "}\n").repeat(2));

    assertThat(text.result().sent()).isEqualTo(3);
    assertThat(warnings)
        .singleElement()
        .asString()
        .startsWith("The record on line 2 will be rejected with " + code)
        .contains(reason);
    assertThat(text.rejectionTotal())
        .contains("In all, 2 records will be rejected: 2 with " + code + ".");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "partition":4 | BAD_PARTITION
          "until":1600000000000,"headers":{"delay-expires-after":"1m"} | EXPIRED
          "every":"1d","ends":"2020-01-01T00:00:00Z" | ends before its next occurrence
          """)
  void aRepairReplacesNothingWithAMessageThatCannotArrive(String fields, String reason) {
    settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    String line = "{\"id\":\"a\",\"key\":\"a\",\"value\":1," + fields + "}\n";
    assertThat(DryRunResult.of(source(line), checker(), _ -> {}).badLines()).isZero();
    assertThat(warnings).singleElement().asString().contains(reason);

    replaces = true;
    SendText text = send(line);
    assertThat(text.result().sent()).isZero();
    assertThat(String.join(" ", text.failure())).contains(reason);
  }

  @Test
  void aRepairReplacesAnIntervalThatHasOnlyItsLastOccurrenceLeft() {
    defaultDue = null;
    settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    String line =
        "{\"id\":\"a\",\"key\":\"a\",\"value\":1,\"every\":\"1d\",\"ends\":\"%s\"}\n"
            .formatted(Instant.now().plusSeconds(3_600));
    assertThat(DryRunResult.of(source(line), checker(), _ -> {}).badLines()).isZero();
    assertThat(warnings).singleElement().asString().contains("only if it is already running");

    replaces = true;
    assertThat(send(line).result().sent()).isOne();
  }

  @Test
  void aRepairDeliversAtOnceOnlyIfTheLineSaysSo() {
    replaces = true;
    SendText text =
        send(
            "{\"value\":1,\"key\":1,\"for\":\"0s\"}\n"
                + "{\"value\":1,\"key\":1,\"until\":1600000000000}\n");
    assertThat(text.result().sent()).isEqualTo(1);
    assertThat(String.join(" ", text.failure())).contains("delivery at once", "\"for\": \"0s\"");
  }

  @Test
  void countsNoRecordThatWillBeRejectedAsDeliveredAtOnce() {
    var checker = checker();
    DryRunResult.of(
        source("{\"value\":1,\"key\":1,\"for\":\"0s\",\"partition\":4}\n"), checker, _ -> {});
    assertThat(checker.summary()).isEqualTo(new InputSummary.Builder().build());
  }

  @Test
  void listsTheFirstOccurrencesOfASeries() {
    settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    producer =
        new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
          @Override
          public synchronized Future<RecordMetadata> send(
              ProducerRecord<byte[], byte[]> record, Callback callback) {
            long friday = Instant.parse("2026-03-27T00:00:00Z").toEpochMilli();
            callback.onCompletion(
                new RecordMetadata(new TopicPartition("delay", 0), 0, 0, friday, 0, 0), null);
            return super.send(record, null);
          }
        };

    SendText text =
        send("{\"value\":1,\"id\":\"daily\",\"cron\":\"0 9 * * 1-5\",\"zone\":\"Europe/Berlin\"}");

    assertThat(warnings).isEmpty();
    assertThat(text.firstOccurrences())
        .contains(
            "The first occurrences of 'daily' are due 2026-03-27T08:00:00Z, 2026-03-30T07:00:00Z,"
                + " 2026-03-31T07:00:00Z.");
    assertThat(send(VALID).firstOccurrences()).isEmpty();

    defaultDue = null;
    assertThat(send("{\"value\":1,\"id\":\"hourly\",\"every\":\"1h\"}").firstOccurrences())
        .get()
        .asString()
        .startsWith("If 'hourly' already runs with this schedule, it keeps its times. Otherwise");
  }

  @Test
  void warnsOnceOfEachZoneWhoseSignIsInverted() {
    settings = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
    String line = "{\"value\":1,\"id\":\"a\",\"cron\":\"@daily\",\"zone\":\"Etc/GMT@\"}\n";

    SendText text =
        send(
            Stream.of("+3", "+3", "+0", "-14")
                .map(hours -> line.replace("GMT@", "GMT" + hours))
                .collect(Collectors.joining()));

    assertThat(text.result().sent()).isEqualTo(4);
    assertThat(warnings)
        .map(warning -> warning.substring(0, warning.indexOf(',')))
        .containsExactly("Etc/GMT+3 means UTC-03:00", "Etc/GMT-14 means UTC+14:00");
  }

  @Test
  void warnsOfAMissingTargetButNotOfOneThatItMayNotDescribe() {
    target = TopicFacts.UNKNOWN;
    send("{\"value\":1,\"partition\":99}");
    assertThat(warnings).isEmpty();

    target = new TopicFacts(true, 0, Map.of());
    send(VALID);
    assertThat(warnings).singleElement().asString().contains("Topic orders does not exist.");
  }

  @Test
  void sendsExactlyTheRecordsBeforeABadLine() {
    SendText text =
        send(VALID + "\n" + VALID + "{\"value\":\"" + "x".repeat(1000) + "\"}\n" + VALID);

    assertThat(producer.history()).hasSize(2);
    assertThat(text.failure().getFirst()).startsWith("Line 4: ").contains("too large");
    assertThat(text.failure().get(1)).isEqualTo("2 records were sent.");
    assertThat(text.failure().getLast()).contains("--from-line 4.");
  }

  @Test
  void namesTheLinesThatContinuingCanDuplicate() {
    producer =
        new MockProducer<>(false, null, new ByteArraySerializer(), new ByteArraySerializer()) {
          @Override
          public synchronized void flush() {
            completeNext();
            errorNext(new RecordTooLargeException("Too large"));
            super.flush();
          }
        };

    SendText text = send(VALID.repeat(3) + "bad");

    assertThat(text.failure().getFirst()).startsWith("Line 2: ").endsWith("Too large");
    assertThat(text.failure().get(1))
        .startsWith("2 records were sent.")
        .contains("lines 2 to 3", "duplicate");
    assertThat(text.result().failure()).returns(false, SendResult.SendFailure::resumable);
  }

  @Test
  void aDryRunListsTheFirstBadLinesAndCountsAll() {
    String tooLarge = "{\"value\":\"" + "x".repeat(1000) + "\"}\n";
    String input =
        VALID + tooLarge + (VALID + "bad\n").repeat(150) + "{\"value\":1,\"partition\":9}";
    RecordChecker checker = checker();

    List<String> lines = SendText.dryRun(DryRunResult.of(source(input), checker, _ -> {}), 0);

    assertThat(lines.getFirst()).startsWith("Line 2: ").contains("too large");
    assertThat(lines.get(99)).startsWith("Line 200: The line is not a JSON object.");
    assertThat(lines.subList(100, lines.size()))
        .containsExactly(
            "Further bad lines, which are not listed: 51.",
            "Nothing was sent. Readable records: 152. Bad lines: 151.");
    assertThat(warnings).singleElement().asString().contains("line 303", "BAD_PARTITION");
  }

  @Test
  void aDryRunEndsAtInputThatItCannotRead() {
    assertThat(DryRunResult.of(source("\0\0\nbad\n"), checker(), _ -> {}).errors())
        .singleElement()
        .satisfies(
            bad -> assertThat(bad.error()).contains("binary", "rest of the input was not checked"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"7,2027-03-01,buy milk\n", "{\n  \"value\": 1\n}\n"})
  void aDryRunEndsAtAFileInAnotherFormat(String lines) {
    assertThat(DryRunResult.of(source(lines.repeat(100)), checker(), _ -> {}).errors())
        .hasSize(4)
        .last()
        .satisfies(bad -> assertThat(bad.error()).contains("not JSON lines", "Convert CSV"));
  }

  @Test
  void aTimeInAHeaderIsCheckedLikeAField() {
    defaultDue = null;
    String line = "{\"value\":1,\"every\":\"1h\",\"headers\":{\"Delay-Until\":\"1.80173E+12\"}}";

    assertThat(send(line).failure().getFirst()).contains("lost digits");
  }

  @Test
  void saysWhatAnInputSchedules() {
    settings = Map.of();
    RecordChecker checker = checker();
    String lastYear = "{\"value\":1,\"until\":\"2025-03-01T09:00:00Z\"}\n";
    String series = "{\"value\":1,\"id\":\"a\",\"every\":\"1d\"}";
    DryRunResult.of(source(lastYear.repeat(30) + VALID.repeat(69) + series), checker, _ -> {});

    assertThat(
            SendText.effects(
                checker.summary(),
                new KnownIds.IdCounts(1, 0, 0, 0, 0, 0, 0, 0, 0),
                Optional.empty(),
                true))
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("Messages: 100 for orders. Series among them: 1."),
            line -> assertThat(line).contains("from 2025-03-01T09:00:00Z").endsWith("at once: 30."),
            line ->
                assertThat(line).startsWith("Ids: 1 known, 0 absent. A known id gets a further"));
  }

  @Test
  void twoMessagesWithOneIdAndOneDelayAreNotInOneBatch() {
    List<Integer> sentAtFlush = new ArrayList<>();
    producer =
        new MockProducer<>(true, null, new ByteArraySerializer(), new ByteArraySerializer()) {
          @Override
          public synchronized void flush() {
            sentAtFlush.add(history().size());
          }
        };

    send(
        Stream.of("a", "b", "a", "b", "a")
            .map("{\"value\":1,\"id\":\"%s\"}\n"::formatted)
            .collect(Collectors.joining()));

    assertThat(sentAtFlush).containsExactly(2, 4, 5);
  }

  private SendText send(String input) {
    var sender = new BulkSender(producer, checker(), new StopSignal());
    return new SendText(sender.send(source(input), 0, _ -> {}), "delay", "orders");
  }

  private RecordSource source(String input) {
    var defaults =
        new OutgoingRecord("orders", defaultDue, null, null, new byte[1], null, List.of());
    return new LineRecords(
        new ByteArrayInputStream(input.getBytes(UTF_8)), defaults, true, 1, _ -> {});
  }

  private RecordChecker checker() {
    KafkaSettings kafka = KafkaAdapters.settings(CommandSettings.of(settings).config());
    var forecast =
        new RejectionForecast(
            rules.apply(settings), kafka, name -> name.equals("delay") ? delayTopic : target);
    var checker =
        new RecordChecker(
            forecast, _ -> "delay", replaces, 1, warnings::add, InstantSource.system());
    return replaces ? checker.refusingPastTimes(Instant.now()) : checker;
  }

  /** The relay falls back to gzip, and the broker converts a batch to the topic's compression. */
  @ParameterizedTest
  @CsvSource({
    "orders, none, producer,     false, true",
    "orders, none, producer,     true,  false",
    "orders, none, zstd,         true,  false",
    "orders, none, uncompressed, true,  true",
    "orders, zstd, producer,     false, true",
    "delay,  none, producer,     true,  true",
    "delay,  none, zstd,         true,  true",
    "delay,  zstd, producer,     true,  false",
    "delay,  lz4,  producer,     false, true",
    "delay,  zstd, uncompressed, true,  true"
  })
  void aDryRunKnowsWhetherARecordFitsAfterCompression(
      String limited,
      String producerCodec,
      String topicCodec,
      boolean compressible,
      boolean refused) {
    settings = Map.of("DELAYLINE_PRODUCER_COMPRESSION_TYPE", producerCodec);
    var small =
        new TopicFacts(
            false, 1, Map.of("max.message.bytes", "100000", "compression.type", topicCodec));
    delayTopic = limited.equals("delay") ? small : TopicFacts.UNKNOWN;
    target = limited.equals("orders") ? small : TopicFacts.UNKNOWN;
    byte[] value = new byte[300_000];
    if (!compressible) {
      new Random(1).nextBytes(value);
    }
    String line = "{\"valueBase64\":\"" + Base64.getEncoder().encodeToString(value) + "\"}";

    DryRunResult result = DryRunResult.of(source(line), checker(), _ -> {});

    result.errors().forEach(bad -> warnings.add(bad.error()));
    assertThat(result.unverifiedSizes()).isZero();
    assertThat(warnings)
        .hasSize(refused ? 1 : 0)
        .allMatch(text -> text.contains("too large for topic " + limited));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {"value": 1, "key": null, "id": "a"} | 1
          {"value": 1, "key": "a", "id": "a"}  | 0
          {"value": 1, "key": null}            | 0
          """)
  void warnsOnceOfAnIdWithoutAKeyAndSendsIt(String line, int expectedWarnings) {
    target = new TopicFacts(false, 4, Map.of());
    assertThat(send(line + "\n" + line + "\n").result().sent()).isEqualTo(2);
    assertThat(warnings).hasSize(expectedWarnings).allMatch(text -> text.contains("no key"));
  }

  @Test
  void aMissingTargetIsNoCertainRejection() {
    target = new TopicFacts(true, 0, Map.of());
    RecordChecker checker = checker();
    DryRunResult.of(source(VALID), checker, _ -> {});
    assertThat(warnings).singleElement().asString().contains("TARGET_UNKNOWN");
    assertThat(checker.hasCertainRejection()).isFalse();
  }

  @Test
  void theHeadersOfTheDeliveryCountTowardsTheTargetsLimit() {
    target =
        new TopicFacts(
            false, 1, Map.of("max.message.bytes", "400", "compression.type", "uncompressed"));
    send("{\"value\":\"" + "x".repeat(250) + "\"}");
    assertThat(warnings).singleElement().asString().contains("TARGET_REFUSED", "from 400");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "id":"a","every":"1h"                       | false
          "id":"a","headers":{"delay-replaces":"any"} | false
          "for":"500d"                                | false
          "level":99                                  | false
          "headers":{"delay-reason":"x"}              | true
          "partition":4                               | true
          """)
  void onlyWarnsOfWhatDependsOnSettingsThatAreUnknown(String fields, boolean certain) {
    settings = Map.of("DELAYLINE_TABLE", "delay", "DELAYLINE_CANCEL", "off");
    rules = own -> OpsFixtures.recordedSettings(own, List.of());

    RecordChecker checker = check(fields);

    assertThat(checker.hasCertainRejection()).isEqualTo(certain);
    assertThat(checker.rejections()).hasSize(certain ? 1 : 0);
    assertThat(String.join(" ", warnings))
        .containsPattern(certain ? "will be rejected" : "settings are unknown.* may be rejected");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "id":"a","every":"1h" | DELAYLINE_ID_INDEX        | on  | off
          "for":"500d"          | DELAYLINE_HORIZON         | 600d | 400d
          "level":2             | DELAYLINE_LEVELS          | 1s,2s | 1s
          "key":"k"             | DELAYLINE_TARGETS_ALLOWED | orders | other
          """)
  void predictsFromTheLatestRecordedSettingsAndNotFromItsOwn(
      String fields, String setting, String accepts, String rejects) {
    var accepting = Map.of("DELAYLINE_CANCEL", "on", setting, accepts);
    var rejecting = Map.of("DELAYLINE_CANCEL", "on", setting, rejects);

    settings = rejecting;
    rules = own -> OpsFixtures.recordedSettings(own, List.of(rejecting, accepting));
    assertThat(check(fields).rejections()).isEmpty();
    assertThat(warnings).isEmpty();

    settings = accepting;
    rules = own -> OpsFixtures.recordedSettings(own, List.of(accepting, rejecting));
    assertThat(check(fields).hasCertainRejection()).isTrue();
  }

  @Test
  void ignoresTheSettingsOfReplicasThatReadOtherTopics() {
    var other = Map.of("DELAYLINE_TOPIC", "staging", "DELAYLINE_TARGETS_ALLOWED", "other");
    rules = own -> OpsFixtures.recordedSettings(own, List.of(other));

    RecordChecker checker = check("\"key\":\"k\"");
    checker.warnIfRulesAreUnknown();

    assertThat(checker.rejections()).isEmpty();
    assertThat(warnings).singleElement().asString().contains("read [staging], and not [delay]");
  }

  private RecordChecker check(String fields) {
    RecordChecker checker = checker();
    DryRunResult.of(source("{\"value\":1," + fields + "}"), checker, _ -> {});
    return checker;
  }
}
