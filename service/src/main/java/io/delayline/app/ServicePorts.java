package io.delayline.app;

import io.delayline.backlog.BacklogStore;
import io.delayline.checkpoint.CheckpointStore;
import io.delayline.delivery.DeadLetterSink;
import io.delayline.delivery.Emitter;
import io.delayline.delivery.TopicMetadataLookup;
import io.delayline.events.EventSink;
import io.delayline.intake.MessageSource;
import io.delayline.intake.RecordReader;
import io.delayline.journal.JournalStore;
import io.delayline.journal.QueueSettingsReader;
import io.delayline.marker.MarkerStore;
import io.delayline.park.ParkedStore;
import io.delayline.payload.ChunkStore;
import io.delayline.promote.TickQueue;
import io.delayline.purge.PurgeStore;
import io.delayline.queue.DelayQueue;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.series.SeriesStore;
import io.delayline.tier.ObjectStore;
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
