package io.delayline.ops.action.change;

import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.change.ChangeRequestSender.WrittenRequest;
import io.delayline.ops.base.ConcurrentReads;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.fact.id.IdSelector;
import io.delayline.ops.fact.id.IdVerdict;
import io.delayline.ops.fact.id.TypingMistakes;
import java.io.InputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Gatherers;

/**
 * Cancels each id of a list as {@link MessageCanceller} does. It writes all requests before it
 * waits for a result, so that lag in the replicas makes no request late.
 */
public final class ListCanceller {
  /** The number of ids that are looked up before their requests are written. */
  private static final int BATCH_SIZE = 1_000;

  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  private final ChangeRequestSender sender;
  private final String topic;

  /**
   * @param sources should share their reads of markers, and outlast an outage
   * @param timeout how long to wait for the next result
   * @param progress receives a short status whenever that changes
   */
  public ListCanceller(
      ChangeSources sources, String topic, Duration timeout, Consumer<String> progress) {
    this.sender = new ChangeRequestSender(sources, timeout, progress);
    this.topic = topic;
  }

  /**
   * Cancels every id of the input, which has one on each line.
   *
   * @throws IllegalArgumentException if a line is bad; nothing is cancelled then
   */
  public ListCancelResult cancel(InputStream input, boolean dryRun) {
    if (!sender.sources().ids().isIndexed(topic)) {
      throw new IllegalArgumentException(
          "A list needs the id index, which is off for the target %s. Cancel each message with --id and --due, or use 'delayline purge'."
              .formatted(PrintableText.quoted(topic)));
    }
    sender.progress().accept("reading the list");
    IdListReader.IdList list = new IdListReader(this::isKnown).read(input);
    if (!dryRun) {
      sender.spacing().separateAll();
    }
    sender.sources().withdrawals().renew();

    var writes = new ConcurrentWrites(sender.sources().ids().records());
    List<CancelPlan> plans = new ArrayList<>();
    List<WrittenRequest> written = new ArrayList<>();
    for (List<String> ids :
        list.ids().stream().gather(Gatherers.windowFixed(BATCH_SIZE)).toList()) {
      sender
          .progress()
          .accept(
              "%d of %d ids are looked up, and %d requests are written"
                  .formatted(plans.size(), list.ids().size(), written.size()));
      List<CancelPlan> batch = ConcurrentReads.map(ids, id -> plan(id, dryRun, writes));
      plans.addAll(batch);
      written.addAll(
          sender.write(batch.stream().flatMap(plan -> plan.requests().stream()).toList()));
    }

    if (!written.isEmpty()) {
      writes.scan();
    }
    Iterator<ChangeResult> decided = sender.await(written).iterator();
    List<ListCancelResult.IdResult> results = new ArrayList<>();
    for (int i = 0; i < plans.size(); i++) {
      results.add(
          new ListCancelResult.IdResult(list.ids().get(i), plans.get(i).resultFrom(decided)));
    }
    List<String> warnings = new ArrayList<>(list.warnings());
    if (results.stream().allMatch(each -> each.result().isUnknown())) {
      warnings.addAll(TypingMistakes.in(sender.sources().cluster(), topic, ""));
    }
    return new ListCancelResult(topic, dryRun, list.duplicates(), warnings, results);
  }

  private boolean isKnown(String id) {
    return sender.sources().ids().read(IdSelector.meaningsOf(topic, id, null)).isKnown();
  }

  private CancelPlan plan(String id, boolean dryRun, ConcurrentWrites writes) {
    try {
      ChangeCandidates found = find(id);
      CancelPlan plan = new MessageCanceller(sender).plan(found, writes::mayInclude);
      return dryRun && !plan.requests().isEmpty()
          ? CancelPlan.withoutRequest(predict(found))
          : plan;
    } catch (IllegalArgumentException e) {
      return CancelPlan.withoutRequest(
          ChangeResult.of(ChangeOutcome.REJECTED, null, String.valueOf(e.getMessage())));
    }
  }

  /**
   * Looks up an id, and retries until the timeout, because the list's earlier requests can overload
   * the table.
   */
  private ChangeCandidates find(String id) {
    Deadline deadline = sender.sources().deadline(sender.timeout());
    while (true) {
      try {
        return ChangeCandidates.find(sender.sources(), topic, id, null);
      } catch (ServiceUnavailableException e) {
        if (deadline.hasPassed() || Thread.currentThread().isInterrupted()) {
          throw e;
        }
        sender.sources().deadline(RETRY_PAUSE).await();
      }
    }
  }

  /** Returns the result that a request would have now, if the replicas have no lag. */
  private ChangeResult predict(ChangeCandidates found) {
    if (found.series().isPresent()) {
      return ChangeResult.of(ChangeOutcome.STOPPED, null, "The series would be stopped.");
    }
    if (!(found.verdict() instanceof IdVerdict.Pending)) {
      return found.nothingPending(null);
    }
    Instant now = sender.sources().now();
    return found.active().stream()
            .filter(message -> message.due().isAfter(now))
            .allMatch(message -> message.canBeCancelled() && found.isInTimeFor(message, now))
        ? ChangeResult.of(ChangeOutcome.CANCELLED, null, "The message would be cancelled.")
        : ChangeResult.of(
            ChangeOutcome.TOO_LATE,
            null,
            "A message is too close to its due time to be cancelled.");
  }
}
