package io.delayline.ops.action.send;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.app.KafkaAdapters;
import io.delayline.model.HeaderNames;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.base.BadInputException;
import io.delayline.ops.cli.text.SendText;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.RejectionForecast;
import io.delayline.ops.source.TopicFacts;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.Charset;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.MockProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the advice that a failed send prints, and checks what Kafka has stored in the end. */
@Timeout(120)
class SendAdviceTest {
  private static final int RECORDS = 9;
  private static final List<String> EACH_ONCE =
      IntStream.rangeClosed(1, RECORDS).mapToObj(n -> "x-" + n + "=ö" + n).toList();

  private final List<String> stored = new ArrayList<>();

  /** Has an empty fourth line, so that the numbers of lines and records differ. */
  private final List<String> lines = new ArrayList<>();

  private StopSignal stop = new StopSignal();
  private Consumer<String> beforeSend = _ -> {};
  private BiConsumer<String, Callback> broker = this::store;
  private long fromLine = 1;

  SendAdviceTest() {
    IntStream.rangeClosed(1, RECORDS).forEach(n -> lines.add("{\"value\":\"ö" + n + "\"}"));
    lines.add(3, "");
  }

  @ParameterizedTest
  @CsvSource({"UTF-8, false", "UTF-8, true", "UTF-16LE, true", "UTF-16BE, true"})
  void twoBadLinesCauseNoDuplicate(Charset encoding, boolean byteOrderMark) {
    for (String end : List.of("\n", "\r\n", "\r")) {
      stored.clear();
      fromLine = 1;
      List<String> file = new ArrayList<>(lines);
      file.set(4, "{\"vaule\":4}");
      file.set(7, "{\"value\":");
      String mark = byteOrderMark ? Character.toString(0xFEFF) : "";

      for (int expected : List.of(5, 8)) {
        follow(send(stream(mark + String.join(end, file) + end, encoding)));
        assertThat(fromLine).isEqualTo(expected);
        file.set(expected - 1, lines.get(expected - 1));
      }

      assertThat(send(stream(mark + String.join(end, file) + end, encoding))).isEmpty();
      assertThat(stored).isEqualTo(EACH_ONCE);
    }
  }

  @Test
  void aFailureBeforeTheFirstLineDoesNotMoveItBack() {
    lines.set(5, "bad");
    follow(send(input()));
    lines.set(5, "{\"value\":\"ö5\"}");

    assertThat(follow(send(stream(String.join("\n", lines), Charset.forName("UTF-16LE")))))
        .contains("without a byte order mark");

    finishWithEachRecordOnce();
  }

  @Test
  void ctrlCStopsAtOnce() {
    beforeSend =
        record -> {
          if (record.startsWith("x-5")) {
            stop.raise();
          }
        };

    assertThat(follow(send(input()))).contains("Line 7: The command was interrupted.");

    finishWithEachRecordOnce();
  }

  @Test
  void ctrlCEndsTheWaitForAnIdlePipe() throws IOException {
    Pipe pipe = Pipe.open();
    try (var writer = pipe.sink()) {
      writer.write(ByteBuffer.wrap((lines.getFirst() + "\n").getBytes(UTF_8)));
      beforeSend = _ -> raiseSoon();

      assertThat(follow(send(stop.guard(Channels.newInputStream(pipe.source()), true))))
          .contains("Line 2: The command was interrupted.");
    }

    finishWithEachRecordOnce();
  }

  /** The signal is raised here at the end of the input, which is the latest certain moment. */
  @Test
  void ctrlCThatCutsAPipeWithinALineSendsNoPartOfIt() {
    var killedWriter =
        new InputStream() {
          @Override
          public int read() {
            stop.raise();
            return -1;
          }
        };
    InputStream pipe = new SequenceInputStream(stream("first\nsec", UTF_8), killedWriter);
    var source = new LineRecords(stop.guard(pipe, true), defaults(), false, 1, _ -> {});

    assertThat(source.next()).isPresent();
    assertThatThrownBy(source::next).isInstanceOf(BadInputException.class);
    assertThat(source.line()).isEqualTo(2);
  }

  @Test
  void aRevokedPermissionCausesNoDuplicate() {
    broker =
        (record, callback) -> {
          if (stored.size() < 4) {
            store(record, callback);
          } else {
            callback.onCompletion(null, new TopicAuthorizationException("denied"));
          }
        };

    assertThat(follow(send(input()))).doesNotContain("duplicate");

    finishWithEachRecordOnce();
  }

  @Test
  void aProducerThatThrowsCausesNoDuplicate() {
    beforeSend =
        record -> {
          if (record.startsWith("x-5")) {
            throw new KafkaException("The producer is in an error state");
          }
        };

    assertThat(follow(send(input()))).contains("error state").doesNotContain("duplicate");

    finishWithEachRecordOnce();
  }

  @Test
  void aRecordThatOnlyTheBrokerFindsTooLargeCausesNoDuplicate() {
    String valid = lines.set(5, "{\"value\":\"" + "x".repeat(1_100_000) + "\"}");
    broker =
        (record, callback) -> {
          if (record.length() < 100) {
            store(record, callback);
          } else {
            callback.onCompletion(null, new RecordTooLargeException("Too large"));
          }
        };

    assertThat(follow(send(input()))).contains("Line 6: ").doesNotContain("duplicate");
    lines.set(5, valid);

    finishWithEachRecordOnce();
  }

  @Test
  void aBrokerFailureLosesNothingAndDuplicatesOnlyTheNamedLines() {
    broker =
        (record, callback) -> {
          switch (record.substring(0, 3)) {
            case "x-4", "x-8" -> callback.onCompletion(null, new TimeoutException("lost"));
            case "x-6" ->
                store(
                    record, (_, _) -> callback.onCompletion(null, new TimeoutException("stored")));
            case "x-9" -> callback.onCompletion(null, new TopicAuthorizationException("denied"));
            default -> store(record, callback);
          }
        };

    assertThat(follow(send(input()))).contains("any of the lines 5 to 9", "duplicate");

    assertThat(send(input())).isEmpty();
    EACH_ONCE.forEach(record -> assertThat(stored.remove(record)).as(record).isTrue());
    assertThat(stored).containsExactly("x-5=ö5", "x-6=ö6", "x-7=ö7");
  }

  private void raiseSoon() {
    CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS).execute(stop::raise);
  }

  private void finishWithEachRecordOnce() {
    assertThat(send(input())).isEmpty();
    assertThat(stored).isEqualTo(EACH_ONCE);
  }

  /** Takes the first line from the advice, and repairs Kafka. */
  private String follow(String advice) {
    var option = Pattern.compile("--from-line (\\d+)").matcher(advice);
    assertThat(option.find()).as(advice).isTrue();
    fromLine = Long.parseLong(option.group(1));
    stop = new StopSignal();
    beforeSend = _ -> {};
    broker = this::store;
    return advice;
  }

  /** Returns what the command prints about a failure. */
  private String send(InputStream in) {
    SettingsTimeline settings = OpsFixtures.sharedSettings(Map.of());
    var forecast =
        new RejectionForecast(
            settings, KafkaAdapters.settings(settings.config()), _ -> TopicFacts.UNKNOWN);
    var checker =
        new RecordChecker(forecast, _ -> "delay", false, 1, _ -> {}, InstantSource.system());
    SendResult result =
        new BulkSender(new SlowProducer(), checker, stop)
            .send(new LineRecords(in, defaults(), true, fromLine, _ -> {}), 0, _ -> {});
    return String.join("\n", new SendText(result, "delay", "orders").failure());
  }

  private static OutgoingRecord defaults() {
    return new OutgoingRecord("orders", DueHeaders.after("1s"), "x", null, null, null, List.of());
  }

  private InputStream input() {
    return stream(String.join("\n", lines), UTF_8);
  }

  private static InputStream stream(String text, Charset encoding) {
    return new ByteArrayInputStream(text.getBytes(encoding));
  }

  private void store(String record, Callback callback) {
    stored.add(record);
    long now = System.currentTimeMillis();
    callback.onCompletion(
        new RecordMetadata(new TopicPartition("delay", 0), 0, 0, now, 0, 0), null);
  }

  /** Gets the broker's answers as late as possible: when it is flushed. */
  private final class SlowProducer extends MockProducer<byte[], byte[]> {
    private final List<Runnable> requests = new ArrayList<>();

    @Override
    public synchronized Future<RecordMetadata> send(
        ProducerRecord<byte[], byte[]> record, Callback callback) {
      String id = new String(record.headers().lastHeader(HeaderNames.ID).value(), UTF_8);
      String text = id + "=" + new String(record.value(), UTF_8);
      beforeSend.accept(text);
      requests.add(() -> broker.accept(text, callback));
      return new CompletableFuture<>();
    }

    @Override
    public synchronized void flush() {
      requests.forEach(Runnable::run);
      requests.clear();
    }
  }
}
