package io.delayline.relay.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.model.SendOutcome;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The {@link Emitter} contract. */
public abstract class EmitterContract {
  private static final Instant DUE = Instant.ofEpochMilli(1_770_000_005_250L);
  private static final Instant CREATED = Instant.ofEpochMilli(1_770_000_000_001L);

  protected abstract Emitter emitter();

  /** A target topic with three partitions, used only by this test. */
  protected abstract String target();

  /** A target topic that accepts records of at most 10,000 bytes. */
  protected abstract String smallTarget();

  /** Everything in the topic. */
  protected abstract List<WrittenRecord> written(String topic);

  /** The emitter's clock. */
  protected abstract Instant now();

  @Test
  void preservesTheRecordAndAddsDeliveryHeaders() {
    byte[] everyByte = everyByte();
    List<Header> headers =
        List.of(
            new Header("b", everyByte),
            new Header(HeaderNames.TOPIC, "x".getBytes(UTF_8)),
            new Header("a", null),
            new Header("b", new byte[0]),
            new Header(HeaderNames.DELAYED_ID, "old".getBytes(UTF_8)),
            new Header("delayed", new byte[] {1}));
    Instant before = now();

    assertThat(emit(message(new DeliveryTarget(target(), 2), everyByte, everyByte, headers)))
        .isEqualTo(SendOutcome.ACKNOWLEDGED);

    WrittenRecord record = only(written(target()));
    assertThat(record.partition()).isEqualTo(2);
    assertThat(record.hasKeyAndValue(everyByte, everyByte)).isTrue();
    assertThat(record.timestamp()).isBetween(before, now());
    assertThat(WrittenRecord.inHex(record.headers()))
        .startsWith("b=" + hex(everyByte), "a=null", "b=", "delayed=01")
        .hasSize(9);
    assertThat(record.header("delayed-id")).isEqualTo("order-1@1770000005250");
    assertThat(record.header("delayed-until")).isEqualTo("1770000005250");
    assertThat(record.header("delayed-origin")).isEqualTo("delay-3-99");
    assertThat(record.header("delayed-created")).isEqualTo("1770000000001");
    assertThat(record.header("delayed-trace")).isEqualTo(target() + "/0");
  }

  @Test
  void preservesTombstones() {
    byte[] key = {1};
    emit(message(new DeliveryTarget(target(), null), key, null, List.of()));

    assertThat(only(written(target())).hasKeyAndValue(key, null)).isTrue();
  }

  @Test
  void preservesEmptyKeysAndValues() {
    emit(message(new DeliveryTarget(target(), null), new byte[0], new byte[0], List.of()));

    assertThat(only(written(target())).hasKeyAndValue(new byte[0], new byte[0])).isTrue();
  }

  @Test
  void permanentlyRejectsOversizedRecords() {
    byte[] incompressible = new byte[50_000];
    new Random(1).nextBytes(incompressible);
    SendOutcome outcome =
        emit(message(new DeliveryTarget(smallTarget(), null), null, incompressible, List.of()));

    assertThat(outcome).isInstanceOf(SendOutcome.PermanentFailure.class);
    SendOutcome.PermanentFailure never = (SendOutcome.PermanentFailure) outcome;
    assertThat(never.rejection().reason()).isEqualTo(RejectReason.TARGET_REFUSED);
    assertThat(never.rejection().detail()).contains(smallTarget());
    assertThat(written(smallTarget())).isEmpty();
  }

  @Test
  void callsBackOncePerMessage() {
    List<OutcomeCaptor> answers =
        IntStream.range(0, 300)
            .mapToObj(i -> {
              OutcomeCaptor callback = new OutcomeCaptor();
              byte[] value = {(byte) i};
              emit(
                  emitter(),
                  message(new DeliveryTarget(target(), null), null, value, List.of()),
                  callback);
              return callback;
            })
            .toList();

    answers.forEach(callback -> assertThat(callback.await()).isEqualTo(SendOutcome.ACKNOWLEDGED));
    assertThat(answers).allMatch(callback -> callback.pendingCount() == 0);
    assertThat(written(target())).hasSize(300);
  }

  private SendOutcome emit(DelayedMessage message) {
    OutcomeCaptor callback = new OutcomeCaptor();
    emit(emitter(), message, callback);
    return callback.await();
  }

  private static DelayedMessage message(
      DeliveryTarget target, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    RecordOrigin origin = new RecordOrigin("delay", 3, 99);
    SourceRecord source = new SourceRecord(origin, CREATED, key, value, headers);
    return new DelayedMessage(source, target, new MessageId("order-1", DUE));
  }

  private static WrittenRecord only(List<WrittenRecord> records) {
    assertThat(records).hasSize(1);
    return records.getFirst();
  }

  private static String hex(byte[] bytes) {
    return HexFormat.of().formatHex(bytes);
  }

  private static byte[] everyByte() {
    byte[] bytes = new byte[256];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) i;
    }
    return bytes;
  }

  /** Sends a message at once, with the headers that a delivery has. */
  public static void emit(Emitter emitter, DelayedMessage message, Consumer<SendOutcome> callback) {
    emitter.prepare(message, OutgoingHeaders.delivered(message)).send(callback);
  }
}
