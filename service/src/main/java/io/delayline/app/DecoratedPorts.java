package io.delayline.app;

import io.delayline.config.Config;
import io.delayline.feature.events.EventSink;
import io.delayline.health.CallFailureMonitor;
import io.delayline.health.ExternalCall;
import io.delayline.health.MonitoredDeadLetterSink;
import io.delayline.health.MonitoredEmitter;
import io.delayline.health.MonitoredMessageSource;
import io.delayline.health.MonitoredResource;
import io.delayline.health.MonitoredTopicMetadata;
import io.delayline.resilience.ResilientBacklogStore;
import io.delayline.resilience.ResilientCheckpointStore;
import io.delayline.resilience.ResilientChunkStore;
import io.delayline.resilience.ResilientDelayQueue;
import io.delayline.resilience.ResilientIdIndexStore;
import io.delayline.resilience.ResilientJournalStore;
import io.delayline.resilience.ResilientMarkerStore;
import io.delayline.resilience.ResilientObjectStore;
import io.delayline.resilience.ResilientParkedStore;
import io.delayline.resilience.ResilientPurgeStore;
import io.delayline.resilience.ResilientTickQueue;
import io.delayline.resilience.ResourceCaller;
import io.delayline.runtime.Host;

/** Adds failure monitoring to every port, and retries to the ports that call AWS. */
final class DecoratedPorts {
  private DecoratedPorts() {}

  static ServicePorts of(ServicePorts ports, Config config, Host host, CallFailureMonitor monitor) {
    var delayTopics = monitor.topic(String.join(", ", config.topics().delayTopics()));
    var cluster =
        monitor.resource(
            "Kafka cluster", config.kafka().common().getOrDefault("bootstrap.servers", ""));
    var delayQueue = monitor.resource("SQS queue", config.shortDelay().delayQueue());
    var burstQueue = monitor.resource("SQS queue", config.burst().queue().orElse(""));
    var tickQueue = monitor.resource("SQS queue", config.parking().tickQueue());
    var table = monitor.resource("DynamoDB table", config.parking().table());
    EventSink events =
        config
            .cancellation()
            .eventsTopic()
            .map(topic -> monitored(ports.events(), monitor.topic(topic)))
            .orElse(ports.events());
    return new ServicePorts(
        new MonitoredMessageSource(ports.source(), delayTopics),
        at -> monitor.topic(at.topic()).get(ExternalCall.REREAD, () -> ports.reader().read(at)),
        new ResilientDelayQueue(ports.queue(), ResourceCaller.monitored(host, delayQueue)),
        ports
            .burstQueue()
            .map(queue ->
                new ResilientDelayQueue(queue, ResourceCaller.monitored(host, burstQueue))),
        new MonitoredEmitter(ports.emitter(), monitor),
        new MonitoredDeadLetterSink(ports.deadLetters(), monitor),
        new MonitoredTopicMetadata(ports.topics(), monitor, cluster),
        new ResilientParkedStore(ports.store(), ResourceCaller.monitored(host, table)),
        new ResilientChunkStore(ports.chunks(), ResourceCaller.monitored(host, table)),
        new ResilientObjectStore(
            ports.objects(),
            bucket -> ResourceCaller.monitored(host, monitor.resource("S3 bucket", bucket))),
        new ResilientMarkerStore(ports.markers(), ResourceCaller.monitored(host, table)),
        new ResilientIdIndexStore(ports.idIndex(), ResourceCaller.monitored(host, table)),
        events,
        new ResilientCheckpointStore(ports.checkpoints(), ResourceCaller.monitored(host, table)),
        new ResilientBacklogStore(ports.backlog(), ResourceCaller.monitored(host, table)),
        new ResilientPurgeStore(ports.purges(), ResourceCaller.monitored(host, table)),
        new ResilientJournalStore(ports.journal(), ResourceCaller.monitored(host, table)),
        queue ->
            monitor
                .resource("SQS queue", queue)
                .get(ExternalCall.READ_QUEUE_SETTINGS, () -> ports.queueSettings().read(queue)),
        new ResilientTickQueue(ports.ticks(), ResourceCaller.monitored(host, tickQueue)),
        ports.clock(),
        ports.closeProducers(),
        ports.closeClients());
  }

  private static EventSink monitored(EventSink sink, MonitoredResource topic) {
    return (event, answer) ->
        topic.send(ExternalCall.SEND_EVENT, callback -> sink.send(event, callback), answer);
  }
}
