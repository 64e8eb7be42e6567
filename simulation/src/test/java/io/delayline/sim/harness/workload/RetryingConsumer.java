package io.delayline.sim.harness.workload;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.RetryPolicy;
import io.delayline.model.SourcePartition;
import io.delayline.model.SourceRecord;
import io.delayline.relay.delivery.OutgoingHeaders;
import io.delayline.sim.harness.Safeguard;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.harness.oracle.SimLedger;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * An application consumer that fails on some records and requests retries as
 * docs/developer/clients.md describes: it writes the record back with its headers and the policy
 * name. It deduplicates by message id.
 */
public final class RetryingConsumer implements SimLedger.OutputListener {
  /** The retry policy. At scaled times its steps use the delivery timer, SQS and DynamoDB. */
  public static final String VARIABLE = "RETRY_STEPS";

  public static final String SETTING = "1s,6s,26s; jitter=20%; dead-letter=t0.dlt";

  private static final String TOPIC = "t0";
  private static final RetryPolicy POLICY =
      new RetryPolicy(
          List.of(Duration.ofSeconds(1), Duration.ofSeconds(6), Duration.ofSeconds(26)),
          20,
          Optional.of("t0.dlt"));

  /** The number of failures that exhausts the policy. */
  public static final int EXHAUSTING_FAILURES = POLICY.steps().size() + 1;

  /** How long it takes to fail, in seconds. */
  private static final double FAILS_AFTER = 0.02;

  /** One business record across all its retries. */
  private static final class RetriedOrder {
    private final int failures;
    private int retries;
    private boolean deadLettered;

    RetriedOrder(int failures) {
      this.failures = failures;
    }
  }

  private final SimEnvironment env;
  private final List<RetriedOrder> orders = new ArrayList<>();
  private final Map<Integer, RetriedOrder> byNumber = new HashMap<>();
  private final Map<Integer, String> ids = new HashMap<>();
  private final Set<String> handled = new HashSet<>();
  private final List<String> violations = new ArrayList<>();

  public RetryingConsumer(SimEnvironment env) {
    this.env = env;
    env.ledger().listener(this);
  }

  /** Schedules a record that did not come through Delayline and fails the given number of times. */
  public void scheduleFailures(double at, int failures) {
    RetriedOrder order = new RetriedOrder(failures);
    orders.add(order);
    env.at(at, () -> writeBack(order, List.of(), Instant.MIN));
  }

  /**
   * A step counts from the previous due time if a fast clock has delivered the record before it.
   */
  private void writeBack(RetriedOrder order, List<Header> received, Instant previousDue) {
    SourcePartition partition =
        new SourcePartition(
            SimEnvironment.DELAY_TOPIC, env.scheduler().random().nextInt(env.partitionsPerTopic()));
    Instant created = SimEnvironment.instant(env.now() + FAILS_AFTER);
    boolean last = order.retries == POLICY.steps().size();
    SimLedger.TrackedRecord entry =
        env.ledger().register(partition, created, created, last ? "" : TOPIC);
    byNumber.put(entry.number, order);
    List<Header> headers =
        new ArrayList<>(env.isDisabled(Safeguard.HEADERS_WRITTEN_BACK) ? List.of() : received);
    headers.add(Header.of("delay-topic", TOPIC));
    headers.add(Header.of("delay-retry", "steps"));
    headers.add(Header.of("delay-failure", "failure " + (order.retries + 1)));
    headers.add(Header.of("delay-id", RecordCatalog.id(entry.number)));
    env.at(
        env.now() + FAILS_AFTER,
        () -> {
          SourceRecord record = env.write(entry, headers);
          Instant start = previousDue.isAfter(created) ? previousDue : created;
          entry.due = last ? created : start.plus(POLICY.delay(order.retries + 1, record.origin()));
        });
  }

  @Override
  public void delivered(DelayedMessage message) {
    int number = env.catalog().number(message);
    RetriedOrder order = byNumber.get(number);
    if (order == null) {
      return; // this record is processed successfully
    }
    String id = message.id().toString();
    if (!id.equals(ids.computeIfAbsent(number, any -> id))) {
      violations.add(
          "retries: duplicates of r%d are %s and %s".formatted(number, ids.get(number), id));
    }
    if (!handled.add(id)) {
      return;
    }
    order.retries++;
    List<Header> headers = OutgoingHeaders.delivered(message);
    check(number, headers, "delayed-attempt", Integer.toString(order.retries));
    check(number, headers, "delayed-first-failure", "failure 1");
    if (order.retries < order.failures) {
      writeBack(order, number % 2 == 0 ? headers : rewritten(headers), message.due());
    }
  }

  /** Renames and quotes the headers, as some frameworks do. */
  private static List<Header> rewritten(List<Header> headers) {
    return headers.stream()
        .map(each -> Header.of(each.name().toUpperCase(Locale.ROOT), '"' + each.text() + '"'))
        .toList();
  }

  /** Checks that the header occurs once, with the expected value. */
  private void check(int number, List<Header> headers, String name, String expected) {
    List<String> found =
        headers.stream()
            .filter(header -> header.name().equals(name))
            .map(header -> new String(Objects.requireNonNull(header.value()), UTF_8))
            .toList();
    if (!found.equals(List.of(expected))) {
      violations.add("retries: %s of r%d is %s, not %s".formatted(name, number, found, expected));
    }
  }

  @Override
  public void rejected(DeadLetter letter, int number) {
    RetriedOrder order = byNumber.get(number);
    if (order != null) {
      order.deadLettered = true;
      if (letter.rejection().reason() != RejectReason.RETRIES_EXHAUSTED
          || !letter.rejection().topic().equals(POLICY.deadLetterTopic())) {
        violations.add("retries: r%d was rejected: %s".formatted(number, letter.rejection()));
      }
    }
  }

  /** Each record had as many retries as it needed, and no more than there are steps. */
  public List<String> violations() {
    List<String> all = new ArrayList<>(violations);
    for (RetriedOrder order : orders) {
      int expected = Math.min(order.failures, POLICY.steps().size());
      if (order.retries != expected
          || order.deadLettered != (order.failures == EXHAUSTING_FAILURES)) {
        all.add(
            "retries: %d instead of %d for %d failures, %s"
                .formatted(
                    order.retries,
                    expected,
                    order.failures,
                    order.deadLettered ? "dead" : "not dead"));
      }
    }
    return all;
  }
}
