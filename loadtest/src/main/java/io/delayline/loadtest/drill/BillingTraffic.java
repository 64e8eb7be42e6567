package io.delayline.loadtest.drill;

import io.delayline.loadtest.deployment.Futures;
import io.delayline.local.drill.Ledger;
import io.delayline.local.drill.TargetTopicReader;
import io.delayline.model.HeaderNames;
import io.delayline.runtime.MeterNames;
import io.delayline.testkit.Sleep;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;

/**
 * Writes requests that lag, for a target with its own ledger. They are all timely, so they must all
 * take effect.
 */
final class BillingTraffic {
  /** The start of the ids in the bulk. */
  static final String REMINDER = "reminder-";

  private static final int INVOICES = 10;
  private static final Duration INVOICE_DELAY = Duration.ofSeconds(40);

  /** The reminders are due over this time, and each is postponed by as much. */
  private static final Duration REMINDER_SPREAD = Duration.ofSeconds(10);

  /**
   * Reminders have long delays, which other records overtake. Old timestamps give them such delays,
   * although they are due during the drill.
   */
  private static final Duration REMINDER_AGE = Duration.ofHours(1);

  private static final Duration DELIVERY_TIMEOUT = Duration.ofMinutes(8);
  private static final Duration UNEXPECTED_WAIT = Duration.ofSeconds(2);

  private final DrillContext context;
  private final Ledger ledger = new Ledger();
  private final CancelResultReader results;
  private final String target;
  private final String ownDelayTopic;
  private int reminders;

  /** Creates the target, and a delay topic with one partition. */
  BillingTraffic(DrillContext context) {
    this.context = context;
    this.results = new CancelResultReader(context, ledger);
    this.target = context.site().target("billing", 4);
    this.ownDelayTopic = context.site().delayTopic() + "-billing";
    context.site().createDelayTopic(ownDelayTopic, 1);
  }

  String target() {
    return target;
  }

  String ownDelayTopic() {
    return ownDelayTopic;
  }

  /**
   * In its own delay topic, writes cancels behind an open transaction. Their messages become due
   * before the transaction is committed, which ends this call.
   */
  void cancelBehindTransaction(Duration openFor) {
    Map<String, String> settings =
        Map.of(
            ProducerConfig.TRANSACTIONAL_ID_CONFIG,
            ownDelayTopic,
            ProducerConfig.TRANSACTION_TIMEOUT_CONFIG,
            Long.toString(openFor.multipliedBy(3).toMillis()));
    try (var job = context.site().kafka().producer(settings)) {
      job.initTransactions();
      Instant due = Instant.now().plus(INVOICE_DELAY);
      List<ProducerRecord<byte[], byte[]>> invoices = new ArrayList<>();
      List<ProducerRecord<byte[], byte[]>> cancels = new ArrayList<>();
      for (int i = 0; i < INVOICES; i++) {
        String id = "invoice-" + i;
        invoices.add(message(ownDelayTopic, id, due, Map.of(), Instant.now()));
        cancels.add(
            RequestSender.record(
                ownDelayTopic, target, id, Map.of(HeaderNames.CANCEL, "true"), Instant.now()));
        results.expect(id, due.toEpochMilli());
      }
      write(invoices);

      job.beginTransaction();
      ledger.promise(RequestSender.promise("statement", due.toEpochMilli()));
      Futures.await(
          job.send(message(ownDelayTopic, "statement", due, Map.of(), Instant.now())),
          "open a transaction");
      Instant end = Instant.now().plus(openFor);
      writeInTime(cancels, due);
      Sleep.until(end);
      job.commitTransaction();
    }
  }

  /** In the shared delay topic, writes reminders, and then replaces each by id. */
  void replaceReminders(int count, Instant firstDue) {
    String shared = context.site().delayTopic();
    Instant written = Instant.now().minus(REMINDER_AGE);
    List<ProducerRecord<byte[], byte[]>> originals = new ArrayList<>();
    List<ProducerRecord<byte[], byte[]>> replacements = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      String id = REMINDER + i;
      Instant due = firstDue.plus(REMINDER_SPREAD.multipliedBy(i).dividedBy(count));
      Instant later = due.plus(REMINDER_SPREAD);
      originals.add(message(shared, id, due, Map.of(), written));
      replacements.add(
          message(shared, id, later, Map.of(HeaderNames.REPLACES, "any"), written.plusSeconds(1)));
      results.expect(id, due.toEpochMilli());
      ledger.promise(RequestSender.promise(id, later.toEpochMilli()));
    }
    write(originals);
    writeInTime(replacements, firstDue);
    reminders = count;
  }

  boolean isBulkApplied() {
    return context.counters().count(MeterNames.CANCEL_RESULTS, "answer", "moved") >= reminders;
  }

  /** Waits for the deliveries and the results, and reports every request that failed. */
  void check() {
    try (var reader = new TargetTopicReader(context.site().kafka(), List.of(target), ledger)) {
      reader.readUntilComplete(DELIVERY_TIMEOUT);
      List<String> tooLate = results.await();
      if (!tooLate.isEmpty()) {
        context.reportProblem(
            "%d timely requests of billing were too late, such as that for %s"
                .formatted(tooLate.size(), tooLate.getFirst()));
        reader.readUntilComplete(DELIVERY_TIMEOUT);
      }
      reader.readFor(UNEXPECTED_WAIT);
    }
    ledger.verdict().broken().forEach(each -> context.reportProblem("billing: " + each));
  }

  private ProducerRecord<byte[], byte[]> message(
      String delayTopic, String id, Instant due, Map<String, String> headers, Instant written) {
    Map<String, String> all = new HashMap<>(headers);
    all.put(HeaderNames.UNTIL, Long.toString(due.toEpochMilli()));
    return RequestSender.record(delayTopic, target, id, all, written);
  }

  private void writeInTime(List<ProducerRecord<byte[], byte[]>> requests, Instant due) {
    write(requests);
    if (Instant.now().plus(TimelyCancelTraffic.GUARANTEED_MARGIN).isAfter(due)) {
      throw new IllegalStateException(
          "billing's requests were not sent in time; rerun on a less busy machine");
    }
  }

  private void write(List<ProducerRecord<byte[], byte[]>> records) {
    try (var producer = context.site().kafka().producer(Map.of())) {
      List<? extends Future<?>> writes = records.stream().map(producer::send).toList();
      writes.forEach(write -> Futures.await(write, "write billing's records"));
    }
  }
}
