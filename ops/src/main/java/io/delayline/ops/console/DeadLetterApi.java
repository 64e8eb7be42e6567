package io.delayline.ops.console;

import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.ops.action.resend.DeadLetterActions;
import io.delayline.ops.action.resend.HeaderOverrides;
import io.delayline.ops.action.resend.ResendProgress;
import io.delayline.ops.action.resend.ResendResult;
import io.delayline.ops.base.TimeArguments;
import io.delayline.ops.fact.deadletter.DeadLetterFilter;
import io.delayline.ops.fact.deadletter.DeadLetterListing;
import io.delayline.ops.query.deadletter.DeadLetterDetails;
import io.delayline.ops.query.deadletter.DeadLetterPage;
import io.delayline.ops.query.deadletter.DeadLetterQuery;
import io.javalin.http.ConflictResponse;
import io.javalin.http.NotFoundResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operations of the Dead letters view. A resend runs in the background, and only one at a time,
 * because a second would fence the first one's transactions. Thread-safe.
 */
final class DeadLetterApi {
  private static final int MAX_LISTED_FAILURES = 20;
  private static final Duration DRY_RUN_TIME = Duration.ofSeconds(3);
  private static final ResendProgress NO_PROGRESS = new ResendProgress(0, 0, 0);

  private final DeadLetterQuery query;
  private final DeadLetterActions actions;
  private final boolean showPayloads;
  private final ConsoleAuditLog changes;
  private volatile ResendStatus status =
      new ResendStatus(ResendState.IDLE, NO_PROGRESS, List.of(), "", List.of());

  enum ResendState {
    IDLE,
    RUNNING,
    FINISHED,
    FAILED
  }

  /** The current or the last resend. */
  record ResendStatus(
      ResendState state,
      ResendProgress progress,
      List<String> errors,
      String due,
      List<String> warnings) {
    static ResendStatus running(ResendProgress progress) {
      return new ResendStatus(ResendState.RUNNING, progress, List.of(), "", List.of());
    }

    static ResendStatus finished(ResendResult result) {
      return new ResendStatus(
          ResendState.FINISHED,
          new ResendProgress(result.selected(), result.sent(), result.failures().size()),
          firstFailures(result),
          result.due().describe(),
          result.warnings());
    }
  }

  /** What an operator should know before confirming a resend. */
  record ResendWarnings(List<String> warnings, int failed, List<String> errors, String due) {}

  DeadLetterApi(
      DeadLetterQuery query,
      DeadLetterActions actions,
      boolean showPayloads,
      ConsoleAuditLog changes) {
    this.query = query;
    this.actions = actions;
    this.showPayloads = showPayloads;
    this.changes = changes;
  }

  DeadLetterPage list(ApiRequest request) {
    return query.page(filter(request), request.cursor(), request.pageSize());
  }

  DeadLetterDetails show(ApiRequest request) {
    RecordOrigin position = request.position("position");
    return query
        .show(position, showPayloads)
        .orElseThrow(() -> new NotFoundResponse("There is no dead letter at " + position + "."));
  }

  ResendWarnings warnings(ApiRequest request) {
    HeaderOverrides overrides = overrides(request);
    DeadLetterListing listing = query.letters().newest(filter(request));
    ResendResult expected = actions.dryRun(listing, overrides, DRY_RUN_TIME);
    return new ResendWarnings(
        expected.warnings(),
        expected.failures().size(),
        firstFailures(expected),
        expected.due().describe());
  }

  private static List<String> firstFailures(ResendResult result) {
    return result.failures().stream()
        .limit(MAX_LISTED_FAILURES)
        .map(failure -> failure.position() + ": " + failure.error())
        .toList();
  }

  private static HeaderOverrides overrides(ApiRequest request) {
    Map<String, String> set = new HashMap<>();
    request.optional("newTarget").ifPresent(topic -> set.put(HeaderNames.TOPIC, topic));
    request
        .optional("newDue")
        .map(_ -> request.newDue("newDue", null))
        .ifPresent(due -> set.put(HeaderNames.UNTIL, Long.toString(due.toEpochMilli())));
    return new HeaderOverrides(
        set,
        request.optional("unset").stream()
            .flatMap(names -> Stream.of(names.split(",", -1)).map(String::strip))
            .collect(Collectors.toSet()));
  }

  ResendStatus resendStatus() {
    return status;
  }

  synchronized ResendStatus resend(ApiRequest request) {
    request.allowOnly(
        "position",
        "target",
        "code",
        "since",
        "until",
        "newTarget",
        "newDue",
        "deliverNow",
        "unset");
    DeadLetterFilter filter = reviewedFilter(request);
    HeaderOverrides overrides = overrides(request);
    if (status.state() == ResendState.RUNNING) {
      throw new ConflictResponse("Another resend is running. Wait until it has finished.");
    }
    status = ResendStatus.running(NO_PROGRESS);
    Thread.startVirtualThread(() -> runResend(request, filter, overrides));
    return status;
  }

  private void runResend(ApiRequest request, DeadLetterFilter filter, HeaderOverrides overrides) {
    try {
      status =
          changes.run(
              "resend",
              request,
              () -> ResendStatus.finished(actions.resend(filter, overrides, this::report)));
    } catch (RuntimeException e) {
      status =
          new ResendStatus(
              ResendState.FAILED,
              status.progress(),
              List.of(JsonResponses.describe(e)),
              "",
              List.of());
    }
  }

  private void report(ResendProgress progress) {
    status = ResendStatus.running(progress);
  }

  DeadLetterActions.DismissResult dismiss(ApiRequest request) {
    request.allowOnly("position", "target", "code", "since", "until", "undo");
    DeadLetterFilter filter = reviewedFilter(request);
    boolean undo = request.flag("undo");
    return changes.run(
        "dismiss", request, () -> actions.dismiss(query.letters().find(filter), undo));
  }

  /** A change must not include dead letters that arrived after the operator saw the list. */
  private DeadLetterFilter reviewedFilter(ApiRequest request) {
    DeadLetterFilter filter = filter(request);
    if (filter.positions().isEmpty() && filter.until().isEmpty()) {
      throw new IllegalArgumentException(
          "The request needs 'position', or 'until' set to the 'asOf' of the list that was"
              + " reviewed.");
    }
    return filter;
  }

  private DeadLetterFilter filter(ApiRequest request) {
    return new DeadLetterFilter(
        request.optional("position").map(_ -> request.position("position")).stream().toList(),
        request.optional("target"),
        request.optional("code").stream().toList(),
        request.optional("since").map(text -> TimeArguments.past(text, query.wall().instant())),
        request.optional("until").map(text -> TimeArguments.past(text, query.wall().instant())));
  }
}
