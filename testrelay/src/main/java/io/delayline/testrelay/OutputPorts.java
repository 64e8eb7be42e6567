package io.delayline.testrelay;

import io.delayline.feature.events.EventSink;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.TopicMetadataLookup;

/** The ports through which the test relay writes to Kafka. */
record OutputPorts(
    Emitter emitter, DeadLetterSink deadLetters, EventSink events, TopicMetadataLookup topics) {}
