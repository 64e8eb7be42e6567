package io.delayline.app;

import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.events.EventSink;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.journal.QueueSettingsReader;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.delivery.DeadLetterSink;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.intake.RecordReader;
import io.delayline.relay.park.ParkedStore;
import io.delayline.relay.payload.ChunkStore;
import io.delayline.relay.promote.TickQueue;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import java.util.Optional;

/**
 * The interfaces through which a replica reaches Kafka and AWS. The simulation supplies fakes.
 *
 * @param clock observes the date of every AWS response
 * @param closeProducers flushes and closes the producers once sending has stopped
 * @param closeClients closes the other clients after the replica's threads have ended
 */
record ServicePorts(
    MessageSource source,
    RecordReader reader,
    DelayQueue queue,
    Optional<DelayQueue> burstQueue,
    Emitter emitter,
    DeadLetterSink deadLetters,
    TopicMetadataLookup topics,
    ParkedStore store,
    ChunkStore chunks,
    ObjectStore objects,
    MarkerStore markers,
    SeriesStore idIndex,
    EventSink events,
    CheckpointStore checkpoints,
    BacklogStore backlog,
    PurgeStore purges,
    JournalStore journal,
    QueueSettingsReader queueSettings,
    TickQueue ticks,
    ClockSkewMonitor clock,
    Replica.CloseAction closeProducers,
    Replica.CloseAction closeClients) {}
