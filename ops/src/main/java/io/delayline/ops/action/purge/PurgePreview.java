package io.delayline.ops.action.purge;

import io.delayline.ops.base.MessageView;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a purge would affect, as far as a search of limited time shows.
 *
 * @param pending the messages that are not yet due, which can include cancelled ones
 * @param alreadyDue the messages whose due time has passed
 * @param series the number of series that a purge ends
 * @param seriesIds their ids, sorted
 * @param firstDue the earliest due time of the pending messages; null if there is none
 * @param examples a few pending messages, without their payloads
 * @param complete false if the numbers are lower bounds
 * @param notes why the numbers may be too low
 */
public record PurgePreview(
    String topic,
    Instant writtenFrom,
    Instant writtenTo,
    long pending,
    long alreadyDue,
    long series,
    List<String> seriesIds,
    @Nullable Instant firstDue,
    @Nullable Instant lastDue,
    List<MessageView> examples,
    boolean complete,
    List<String> notes) {}
