package io.delayline.ops.query.pending;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.feature.requests.series.Occurrence;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.HeaderNormalizer;
import io.delayline.model.HeaderProperty;
import io.delayline.model.MessageId;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.RecordJson;
import io.delayline.ops.fact.topic.IntakeWait;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the pending messages and series as the JSON lines that {@code send --jsonl} reads. Series
 * come first, because a new definition cancels the earlier messages with its id.
 */
public final class MessageExport {

  /** The control headers that the fields of a line replace, or whose work is done. */
  private static final Set<String> REPLACED =
      Set.of(
          HeaderNames.TOPIC,
          HeaderNames.ID,
          HeaderNames.PARTITION,
          HeaderNames.LEVEL,
          HeaderNames.REPLACES,
          HeaderNames.CANCEL,
          HeaderNames.TOKEN);

  /**
   * What was written.
   *
   * @param overdue how many of the messages were due when the export began
   * @param notes the reasons why the export may be wrong
   */
  public record ExportResult(long messages, long overdue, long series, List<String> notes) {}

  private final IntakeWait intake;
  private final Supplier<PendingSources> sources;
  private final Consumer<String> out;
  private long messages;
  private long overdue;
  private long series;

  /**
   * @param out receives one line at a time
   */
  public MessageExport(IntakeWait intake, Supplier<PendingSources> sources, Consumer<String> out) {
    this.intake = intake;
    this.sources = sources;
    this.out = out;
  }

  /** Waits while the replicas catch up, and exports what they then hold. Call it once. */
  public ExportResult run(@Nullable String topic, @Nullable String key, Consumer<String> progress) {
    try {
      intake.await(TopicSearch.INTAKE_TIME, Deadline.UNLIMITED, progress);
    } catch (ConfigurationException | ServiceUnavailableException _) {
      // The table is still worth exporting if Kafka is lost. The reader notes what is missing.
    }
    var all = new PendingFilter(Instant.EPOCH, MessageId.LATEST_DUE, topic, key);
    var reader = PendingReader.complete(sources.get(), all, PendingCursor.FIRST, progress);
    Instant now = reader.range().now();
    SeriesSearch search = reader.series();
    search.forEach(
        _ -> true,
        each -> write(each, search.skipped(each, reader.markedTimes(each.entry().key())), now));
    reader.readMessages(
        (_, message) -> write(message, now),
        PendingReader.Effort.complete(Long.MAX_VALUE),
        true,
        progress);
    return result(reader.notes());
  }

  private synchronized ExportResult result(List<String> notes) {
    return new ExportResult(messages, overdue, series, notes);
  }

  private synchronized void write(
      SeriesSearch.RunningSeries running, List<Instant> skipped, Instant now) {
    DelayedMessage definition = running.definition().message();
    if (running.next().isPresent()) {
      ObjectNode line = head(definition);
      Map<String, String> schedule = running.entry().schedule();
      for (String header :
          List.of(HeaderNames.EVERY, HeaderNames.CRON, HeaderNames.ZONE, HeaderNames.SPREAD)) {
        if (schedule.containsKey(header)) {
          line.put(header.substring(HeaderNames.CONTROL_PREFIX.length()), schedule.get(header));
        }
      }
      // The start keeps an interval's phase. The relay adds the same offset to it again.
      line.put("until", running.next().get().minus(running.times().spread()).toString());
      running.times().ends().ifPresent(ends -> line.put("ends", ends.toString()));
      out.accept(withContent(line, definition));
      series++;
      skipped.forEach(due -> out.accept(skip(definition, due)));
    }
    running.overdue().forEach(each -> write(new Occurrence(each).asSingleMessage(), now));
  }

  private static String skip(DelayedMessage definition, Instant due) {
    ObjectNode line = head(definition).put("until", due.toString()).putNull("value");
    line.putObject("headers").put(HeaderNames.CANCEL, "true");
    return RecordJson.line(line);
  }

  private void write(DelayedMessage message, Instant now) {
    String line = withContent(head(message).put("until", message.due().toString()), message);
    synchronized (this) {
      out.accept(line);
      messages++;
      overdue += message.due().isAfter(now) ? 0 : 1;
    }
  }

  /** A generated id becomes the message's own, so that it keeps its {@code delayed-id}. */
  private static ObjectNode head(DelayedMessage message) {
    List<Header> headers = HeaderNormalizer.effective(message.source().headers());
    ObjectNode line =
        RecordJson.newObject()
            .put("topic", message.target().topic())
            .put("id", Header.lastText(headers, HeaderNames.ID).orElse(message.id().delayId()));
    RecordJson.putBytes(line, "key", message.source().key());
    return line;
  }

  private static String withContent(ObjectNode line, DelayedMessage message) {
    Integer partition = message.target().partition();
    if (partition != null) {
      line.put("partition", partition);
    }
    RecordJson.putBytes(line, "value", message.source().value());
    List<Header> written = message.source().headers();
    List<Header> normalized = HeaderNormalizer.normalize(written);
    var headers = line.putArray("headers");
    for (int i = 0; i < written.size(); i++) {
      String name = normalized.get(i).name();
      if (!REPLACED.contains(name) && !HeaderProperty.SCHEDULE.appliesTo(name)) {
        RecordJson.addHeader(headers, written.get(i).name(), written.get(i).value());
      }
    }
    return RecordJson.line(line);
  }
}
