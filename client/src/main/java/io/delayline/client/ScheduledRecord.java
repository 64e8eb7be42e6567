package io.delayline.client;

import org.apache.kafka.clients.producer.ProducerRecord;

/** A record to send to the delay topic, and the handle to store for its message. */
public record ScheduledRecord<K, V>(ProducerRecord<K, V> record, MessageHandle<K> handle) {}
