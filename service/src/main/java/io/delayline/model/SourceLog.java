package io.delayline.model;

/**
 * What a consumer knows about the log of a delay topic.
 *
 * @param id {@code <cluster id>/<topic id>}
 * @param hasCreateTime whether a record had a timestamp from its producer
 */
public record SourceLog(String topic, String id, boolean hasCreateTime) {}
