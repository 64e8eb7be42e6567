package io.delayline.testrelay;

import static io.delayline.ops.RecordFixture.text;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.client.Schedule;
import io.delayline.client.testing.TestRelayExtension;
import io.delayline.local.drill.Site;
import io.delayline.ops.OpsTestDeployment;
import io.delayline.ops.RecordFixture;
import io.delayline.ops.base.QueryJson;
import io.delayline.testkit.ScaledTimes;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.header.Header;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs one script against the test relay and against a real replica, and compares their deliveries,
 * dead letters and events. Extend the script whenever a record can have a new outcome.
 */
@Tag("drill")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class ReplicaParityIT {
  /** The script's absolute due time. Cancels at its start have six seconds to spare. */
  private static final Duration DUE = Duration.ofMillis(12_777);

  private static final Duration END = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final Pattern EPOCH_MILLIS = Pattern.compile("\\b\\d{13}\\b");

  private static final Map<String, String> SETTINGS =
      Map.of(
          "DELAYLINE_CANCEL", "on",
          "DELAYLINE_ID_INDEX", "on",
          "DELAYLINE_HISTORY", "on",
          "DELAYLINE_CANCEL_WINDOW", "6s",
          "DELAYLINE_LEAD", "1s",
          "DELAYLINE_MAX_CLOCK_SKEW", "1s",
          "DELAYLINE_TARGET_GRACE", "2s",
          "DELAYLINE_RETRY_ONCE", "1s",
          "DELAYLINE_PARTITIONERS", "*-crc=crc32",
          "DELAYLINE_TARGETS_ALLOWED", "parity-*");

  private interface TimeControl {
    void pass(Duration duration) throws InterruptedException;
  }

  @Test
  void deliversRejectsAndReportsLikeARealReplica(OpsTestDeployment deployment) throws Exception {
    List<String> expected;
    try (var test = new ScriptRun(deployment, "parity-test")) {
      TestRelayExtension relay = TestRelayFixture.extension(deployment::bootstrap, test.settings);
      try {
        relay.advance(Duration.ofDays(3)); // so that every timestamp has to be converted
        test.play(relay.clock(), relay::advance);
        expected = test.results();
      } finally {
        relay.stop();
      }
    }
    assertThat(String.join("\n", expected))
        .contains("\"cancelled\"", "\"moved\"", "\"too-late\"", "\"not-found\"", "\"delivered\"")
        .contains("=EXPIRED", "=TARGET_UNKNOWN", "=RETRIES_EXHAUSTED", "delayed-attempt=1")
        .contains("\"stopped\"", "\"finished\"", "after 10000 ms", "after 3000 ms", "version=2")
        .doesNotContain("version=1")
        .contains("DELAYLINE_TOPIC_TARGETS");

    try (var real = new ScriptRun(deployment, "parity-real")) {
      real.site.awaitServing(List.of(real.site.start(real.settings)));
      real.play(InstantSource.system(), Thread::sleep);
      Awaitility.await()
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(real.results()).containsExactlyElementsOf(expected));
    }
  }

  /** One run of the script, on topics of its own. */
  private static final class ScriptRun implements AutoCloseable {
    private final Site site;
    private final String name;
    private final Map<String, String> settings;
    private final Producer<byte[], byte[]> producer;
    private long due;

    ScriptRun(OpsTestDeployment deployment, String name) {
      this.name = name;
      site = deployment.newSite(name);
      site.target("orders", 4);
      site.target("crc", 4);
      site.target("retried", 1);
      settings = new HashMap<>(site.environment());
      settings.putAll(ScaledTimes.EIGHT_SECONDS);
      settings.putAll(SETTINGS);
      settings.put("DELAYLINE_EVENTS_TOPIC", site.target("events", 1));
      settings.put(
          "DELAYLINE_TOPIC_TARGETS", site.delayTopic() + "=*-orders,*-crc,*-retried,*-missing");
      producer = site.kafka().producer(Map.of());
    }

    void play(InstantSource clock, TimeControl time) throws Exception {
      Instant start = clock.instant();
      due = start.plus(DUE).toEpochMilli();
      sendMessages();
      sendInvalidRecords();
      sendTimelyRequests();
      sendSeries();
      passUntil(start.plus(DUE).minusSeconds(4), clock, time);
      sendLateRequests();
      retryDelivery(0);
      passUntil(start.plus(DUE), clock, time);
      retryDelivery(1);
      passUntil(start.plus(END), clock, time);
    }

    private void sendMessages() {
      send("orders", "relative", "delay-for=2s", "traceparent=00-1-2-01", "Delay-Until=mine");
      send("orders", "parked", "delay-until=" + due, "delay-expires-after=1h");
      send("orders", "level", "delay-level=1", "delay-partition=3");
      send("orders", "overdue", "delay-until=2020-01-01T00:00:00Z");
      Duration offset = Schedule.spreadOffset(name + "-orders", "spread", Duration.ofSeconds(3));
      send(
          "orders",
          "spread",
          "delay-id=spread",
          "delay-spread=3s",
          "delay-for=" + Duration.ofSeconds(3).minus(offset));
      send("retried", "fails", "delay-for=0s", "delay-id=fails");
      for (int i = 0; i < 4; i++) {
        send("orders", "key " + i, "delay-for=1s");
        send("crc", "key " + i, "delay-for=1s");
      }
      for (String id : List.of("a", "b", "c", "d", "late-a", "late-b", "late-c", "late-d")) {
        send("orders", id, "delay-id=" + id, "delay-until=" + due);
      }
    }

    private void sendInvalidRecords() {
      send("orders", "no time");
      send("orders", "no unit", "delay-for=5");
      send("orders", "too far", "delay-for=401d");
      send("orders", "two times", "delay-for=1s", "delay-level=1");
      send("orders", "unknown header", "delay-for=1s", "delay-forr=1s");
      send("orders", "unknown policy", "delay-retry=twice");
      send("orders", "partition", "delay-for=1s", "delay-partition=4");
      send("orders", "expired", "delay-until=2020-01-01T00:00:00Z", "delay-expires-after=1d");
      send("orders", "wide spread", "delay-for=1s", "delay-spread=2d");
      send("orders", "six fields", "delay-id=six", "delay-cron=0 0 9 * * *");
      send("orders", "series without id", "delay-every=1h");
      send("missing", "no topic", "delay-for=1s");
      send("unlisted", "not in the list", "delay-for=1s");
      send("unlisted", "cancel not in the list", "delay-id=a", "delay-cancel=true");
      send("delay", "loop", "delay-for=1s");
      write("no target", Stream.of("delay-for=1s"));
      write("not allowed", Stream.of("delay-topic=other", "delay-for=1s"));
    }

    /** The first two have two occurrences each. The others are replaced, skipped or stopped. */
    private void sendSeries() {
      String ends = "delay-ends=" + (due + 5_000);
      String start = "delay-until=" + due;
      define("ends", "delay-every=10s", "delay-for=0s", ends, "traceparent=00-1-2-01");
      define("rejected", "delay-every=10s", "delay-for=0s", ends, "delay-partition=4");
      define("replaced", "delay-every=1h", start, "version=1");
      define("replaced", "delay-every=1h", start, "version=2");
      define("skipped", "delay-every=1h", start);
      define("skipped", "delay-cancel=true", start);
      define("stopped", "delay-every=1h", start);
      define("stopped", "delay-cancel=true");
      define("cron", "delay-cron=@daily", "delay-zone=Europe/Berlin", "delay-for=1d");
      define("cron", "delay-cancel=true");
    }

    private void define(String id, String... headers) {
      send(
          "orders",
          id,
          Stream.concat(Stream.of("delay-id=" + id), Stream.of(headers)).toArray(String[]::new));
    }

    private void sendTimelyRequests() {
      sendRequests("");
      send("orders", "nobody", "delay-id=nobody", "delay-cancel=true");
    }

    private void sendLateRequests() {
      sendRequests("late-");
      send("orders", "b", "delay-id=b", "delay-cancel=true"); // repeated
    }

    /** Cancels and replaces one message each by its due time and by its id. */
    private void sendRequests(String prefix) {
      String id = "delay-id=" + prefix;
      send("orders", prefix + "a", id + "a", "delay-cancel=true", "delay-until=" + due);
      send("orders", prefix + "b", id + "b", "delay-cancel=true");
      send("orders", prefix + "c", id + "c", "delay-for=2s", "delay-replaces=" + due);
      send("orders", prefix + "d", id + "d", "delay-for=2s", "delay-replaces=any");
    }

    /** Acts as a consumer that fails on every attempt. */
    private void retryDelivery(int offset) {
      ConsumerRecord<byte[], byte[]> failed =
          Awaitility.await()
              .atMost(TIMEOUT)
              .until(
                  () -> RecordFixture.read(site.kafka(), name + "-retried"),
                  records -> records.size() > offset)
              .get(offset);
      Stream<String> kept = Stream.of(failed.headers().toArray()).map(ScriptRun::describe);
      Stream<String> added =
          Stream.of("delay-topic=" + name + "-retried", "delay-retry=once", "delay-failure=down");
      write("fails", Stream.concat(kept, added));
    }

    private void passUntil(Instant end, InstantSource clock, TimeControl time) throws Exception {
      producer.flush();
      Duration left = Duration.between(clock.instant(), end);
      time.pass(left.isNegative() ? Duration.ZERO : left);
    }

    private void send(String target, String value, String... headers) {
      write(
          value,
          Stream.concat(Stream.of("delay-topic=" + name + "-" + target), Stream.of(headers)));
    }

    private void write(String value, Stream<String> headers) {
      var _ =
          producer.send(
              RecordFixture.record(site.delayTopic(), value, headers.toArray(String[]::new)));
    }

    /** Returns one line for each record, sorted, because a real replica promises no order. */
    List<String> results() throws IOException {
      List<String> lines = new ArrayList<>();
      for (String topic : List.of("orders", "crc", "retried", "delay.dlt")) {
        RecordFixture.read(site.kafka(), name + "-" + topic)
            .forEach(record -> lines.add(describe(record)));
      }
      for (var record : RecordFixture.read(site.kafka(), name + "-events")) {
        var event = (ObjectNode) QueryJson.MAPPER.readTree(record.value());
        // The test relay stores nothing, and only a real replica is late.
        if (!List.of("parked", "promoted").contains(event.path("event").asText())) {
          lines.add("event " + text(record.key()) + " " + event.without(List.of("at", "lateness")));
        }
      }
      return lines.stream().map(this::withoutRunDetails).sorted().toList();
    }

    private String describe(ConsumerRecord<byte[], byte[]> record) {
      Header created = record.headers().lastHeader("delayed-created");
      Header until = record.headers().lastHeader("delayed-until");
      String delay = "";
      if (created != null && until != null) {
        long dueMillis = Long.parseLong(text(until.value()));
        long millis = dueMillis - Long.parseLong(text(created.value()));
        delay = dueMillis == due || millis < 0 ? "" : " after " + millis + " ms";
      }
      return "%s-%d %s %s %s%s"
          .formatted(
              record.topic(),
              record.partition(),
              text(record.key()),
              text(record.value()),
              Stream.of(record.headers().toArray()).map(ScriptRun::describe).toList(),
              delay);
    }

    private static String describe(Header header) {
      return header.key() + "=" + text(header.value());
    }

    /** Replaces the name of the run, and the times that depend on when it ran. */
    private String withoutRunDetails(String line) {
      return EPOCH_MILLIS
          .matcher(line.replace(name, "RUN"))
          .replaceAll(time -> Long.parseLong(time.group()) == due ? "DUE" : "TIME")
          .replaceAll("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z", "TIME");
    }

    @Override
    public void close() {
      producer.close();
      site.close();
    }
  }
}
