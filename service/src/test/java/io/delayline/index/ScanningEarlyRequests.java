package io.delayline.index;

import io.delayline.model.RecordOrigin;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A model of {@link EarlyRequests} that scans all requests for every decision. */
final class ScanningEarlyRequests {
  private enum State {
    WAITING,
    RUNNING,
    APPLIED
  }

  private static final class Request {
    final IndexEntry entry;
    final Instant readAt;
    Instant deadline;
    Instant retryAt = Instant.MIN;
    State state = State.WAITING;

    Request(IndexEntry entry, Instant readAt, Instant deadline) {
      this.entry = entry;
      this.readAt = readAt;
      this.deadline = deadline;
    }

    boolean isUrgent() {
      return !deadline.equals(IndexDeadlines.NONE);
    }
  }

  final IndexDeadlines deadlines;
  private final InstantSource wall;
  private final Map<IndexEntry, Request> requests = new LinkedHashMap<>();
  private final List<Request> running = new ArrayList<>();

  ScanningEarlyRequests(InstantSource wall) {
    this.wall = wall;
    this.deadlines = new IndexDeadlines(wall);
  }

  void offer(IndexEntry entry) {
    requests.putIfAbsent(entry, new Request(entry, wall.instant(), deadlines.register(entry)));
  }

  /** Returns the started requests with their deadlines. */
  List<Map.Entry<IndexEntry, Instant>> takeNext(boolean lagging, boolean includeBulk) {
    Instant now = wall.instant();
    requests.values().removeIf(each -> !lagging && each.state == State.APPLIED);
    for (Request each : requests.values()) {
      each.deadline =
          IndexDeadlines.earlier(each.deadline, deadlines.forKnownMessage(each.entry.key(), now));
    }
    List<Map.Entry<IndexEntry, Instant>> started = new ArrayList<>();
    for (Request each :
        requests.values().stream().sorted(Comparator.comparing(one -> one.deadline)).toList()) {
      if (each.state == State.WAITING
          && !each.retryAt.isAfter(now)
          && (includeBulk || each.isUrgent())
          && running.size() < (each.isUrgent() ? 1_000 : 500)) {
        each.state = State.RUNNING;
        running.add(each);
        started.add(Map.entry(each.entry, each.deadline));
      }
    }
    return started;
  }

  /** Ends a running request, which the index selects in the order of their starts. */
  void end(int index, boolean succeeded) {
    Request request = running.remove(index);
    request.state = succeeded ? State.APPLIED : State.WAITING;
    request.retryAt = wall.instant().plusSeconds(1);
  }

  /** Returns the answers that the claimant gets at once: none while the request is running. */
  List<Boolean> claim(IndexEntry entry) {
    Request request = requests.remove(entry);
    State state = request == null ? State.WAITING : request.state;
    return state == State.RUNNING ? List.of() : List.of(state == State.APPLIED);
  }

  List<RecordOrigin> unfinishedSince(Instant since) {
    return requests.values().stream()
        .filter(each -> each.isUrgent() && each.state != State.APPLIED)
        .filter(each -> each.readAt.isAfter(since))
        .map(each -> each.entry.position().origin())
        .toList();
  }
}
