package io.delayline.adapter.kafka.producer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.events.EventJson;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.events.LifecycleEvent;
import io.delayline.model.DeliveryTarget;
import io.delayline.model.SendOutcome;
import java.util.List;
import java.util.function.Consumer;

/** Writes lifecycle events, keyed by {@code delay-id} so that one id stays in one partition. */
public record KafkaEventSink(RecordSender sender, String topic) implements EventSink {

  @Override
  public void send(LifecycleEvent event, Consumer<SendOutcome> callback) {
    byte[] key = event.delayId().getBytes(UTF_8);
    byte[] value = EventJson.of(event).getBytes(UTF_8);
    var target = new DeliveryTarget(topic, null);
    sender.send(new RecordSender.OutgoingRecord(target, key, value, List.of()), callback);
  }
}
