package io.delayline.ops.source;

import io.delayline.client.DelayedHeaders;
import io.delayline.model.SourceRecord;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** Recognizes a record that an application has copied from a delivery to another topic. */
public final class InheritedHeaders {
  private InheritedHeaders() {}

  /**
   * The client decides: {@code DelayedHeaders} hides inherited headers when it is given the record,
   * but not when it is given only the headers.
   */
  public static boolean areIn(SourceRecord source) {
    var record = new ConsumerRecord<>(source.origin().topic(), 0, 0, "", "");
    source.headers().forEach(header -> record.headers().add(header.name(), header.value()));
    DelayedHeaders own = DelayedHeaders.of(record);
    DelayedHeaders all = DelayedHeaders.of(record.headers());
    return !own.due().equals(all.due()) || !own.deliveryId().equals(all.deliveryId());
  }
}
