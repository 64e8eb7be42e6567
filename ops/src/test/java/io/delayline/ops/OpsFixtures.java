package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.codec.BundleCodec;
import io.delayline.codec.BundlePacker;
import io.delayline.config.Config;
import io.delayline.feature.journal.JournalEntry;
import io.delayline.model.Bundle;
import io.delayline.model.DelayedMessage;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.Header;
import io.delayline.model.MessageId;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SourceRecord;
import io.delayline.ops.fact.deadletter.DeadLetterMetadata;
import io.delayline.ops.fact.settings.CommandSettings;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.relay.headers.RecordDecoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Sample messages, bundles and dead letters. */
public final class OpsFixtures {
  public static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

  private OpsFixtures() {}

  /** A record of {@code delay} for the topic orders, due at noon, whose value is {@code paid}. */
  static DelayedMessage message(String id) {
    SourceRecord source =
        new SourceRecord(
            new RecordOrigin("delay", 3, 17),
            NOON.minusSeconds(3_600),
            null,
            "paid".getBytes(UTF_8),
            headers("delay-topic", "orders", "delay-for", "1h", "mine", "x"));
    return new DelayedMessage(source, new DeliveryTarget("orders", null), new MessageId(id, NOON));
  }

  public static Bundle bundle(String... ids) {
    List<DelayedMessage> messages = new ArrayList<>();
    for (String id : ids) {
      messages.add(message(id));
    }
    return new BundlePacker(new BundleCodec(), 61_440).pack(messages).getFirst().bundle();
  }

  /** Builds headers from alternating names and values. */
  public static List<Header> headers(String... texts) {
    List<Header> headers = new ArrayList<>();
    for (int i = 0; i < texts.length; i += 2) {
      headers.add(new Header(texts[i], texts[i + 1].getBytes(UTF_8)));
    }
    return headers;
  }

  /** The settings of replicas that have always had those of the command. */
  public static SettingsTimeline sharedSettings(Map<String, String> own) {
    Config config = CommandSettings.of(own).config();
    Config resolved = config.withCancellation(config.cancellation().mode(), config);
    return recordedSettings(own, List.of(resolved.recordedValues()));
  }

  /** What a command learns from a journal in which replicas have recorded these settings. */
  public static SettingsTimeline recordedSettings(
      Map<String, String> own, List<Map<String, String>> history) {
    var command = CommandSettings.of(own);
    return SettingsTimeline.of(
        IntStream.range(0, history.size())
            .mapToObj(
                i -> new JournalEntry.Settings(Instant.ofEpochSecond(i), history.get(i), i == 0))
            .toList(),
        command,
        command.config().topics().delayTopics());
  }

  public static RecordDecoder decoder() {
    return CommandSettings.of(Map.of()).config().recordDecoder();
  }

  public static DeadLetterMetadata metadata(SourceRecord letter) {
    return DeadLetterMetadata.of(letter).orElseThrow();
  }

  /** A dead letter of the record delay-3-17. */
  public static SourceRecord deadLetter(RecordOrigin at) {
    return new SourceRecord(
        at,
        NOON,
        "k".getBytes(UTF_8),
        "paid".getBytes(UTF_8),
        headers(
            "delay-topic", "ordres",
            "delay-for", "1h",
            "mine", "x",
            "delayed-error", "TARGET_UNKNOWN",
            "delayed-error-detail", "The topic ordres does not exist.",
            "delayed-origin", "delay-3-17"));
  }
}
