package io.delayline.client;

import static io.delayline.client.TestRecords.consumed;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.Test;

/** The manual's Python functions return what the Java client does. client/check runs this test. */
class PythonSnippetsIT {
  private static final String PYTHON = System.getenv().getOrDefault("PYTHON", "/usr/bin/python3");

  private static final String FIRST_KEY = "delayed-first-key=shared//order-7@100";

  private final List<ConsumerRecord<String, String>> records =
      List.of(
          consumed("orders"),
          delivery("delayed-id=order-7@900"),
          delivery("delayed-id=delay-0-1@zoë@900"),
          delivery("delayed-id=delay-0-1@900"),
          delivery("delayed-id=order-7@900", "delayed-trace=orders/0"),
          delivery("delayed-id=order-7@900", "delayed-trace=orders.eu/0"),
          delivery("delayed-id=order-7@900", "delayed-trace=orders/1@800 billing/1@900"),
          delivery("delayed-id=order-7#2@900", "delayed-attempt=2"),
          delivery("delayed-id=delay-0-1#1@900", "delayed-attempt=1"),
          delivery("delayed-id=earlier@800", "delayed-id=order-7@900"),
          consumed("orders", FIRST_KEY),
          delivery("delayed-id=order-8@900", "delayed-trace=orders/0", FIRST_KEY),
          retry(FIRST_KEY, "delayed-trace=orders/1@900"),
          retry(FIRST_KEY, "delayed-trace=billing/1@900"),
          retry(FIRST_KEY, "delayed-error=RETRIES_EXHAUSTED"),
          retry("delayed-first-key=null", "delayed-trace=orders/1@900"));

  @Test
  void messageKeyEqualsTheKeyOfTheFilter() throws Exception {
    Map<String, String> expected = new LinkedHashMap<>();
    for (var record : records) {
      expected.put(
          "message_key('orders', " + pythonHeaders(record) + ")",
          DuplicateFilter.messageKeyOf(record).orElse("None"));
    }

    assertThat(evaluate("developer/clients.md", "message_key", expected.keySet()))
        .containsExactlyElementsOf(expected.values());
  }

  @Test
  void headersForRetryHaveTheFirstKeyThatTheFactorySets() throws Exception {
    Map<String, String> expected = new LinkedHashMap<>();
    for (var record : records) {
      var retry = RunningRelay.RECORDS.retry(record, "fast", new Exception("boom"));
      expected.put(
          "*[n + '=' + v.decode() for n, v in headers_for_retry('orders', %s) if 'first-key' in n]"
              .formatted(pythonHeaders(record)),
          Stream.of(retry.headers().toArray())
              .filter(header -> header.key().contains("first-key"))
              .map(header -> header.key() + "=" + new String(header.value(), UTF_8))
              .collect(joining(" ")));
    }

    assertThat(evaluate("developer/clients.md", "headers_for_retry", expected.keySet()))
        .containsExactlyElementsOf(expected.values());
  }

  @Test
  void spreadSecondsEqualsTheOffsetOfTheSchedule() throws Exception {
    Map<String, String> expected = new LinkedHashMap<>();
    for (String id : List.of("order-7", "order-8", "order-9", "order-10", "zoë", "注文")) {
      for (int window : List.of(1, 7, 3_600, 86_400)) {
        Duration offset = Schedule.spreadOffset("orders", id, Duration.ofSeconds(window));
        expected.put(
            "spread_seconds('orders', '%s', %d)".formatted(id, window),
            Long.toString(offset.toSeconds()));
      }
    }

    assertThat(evaluate("developer/headers.md", "spread_seconds", expected.keySet()))
        .containsExactlyElementsOf(expected.values());
  }

  private static ConsumerRecord<String, String> retry(String firstKey, String other) {
    return delivery("delayed-id=order-7#1@900", "delayed-attempt=1", firstKey, other);
  }

  private static ConsumerRecord<String, String> delivery(String... headers) {
    var record = consumed("orders", headers);
    record.headers().add("delayed-origin", "delay-0-1".getBytes(UTF_8));
    record.headers().add("delayed-created", "100".getBytes(UTF_8));
    record.headers().add("binary", new byte[] {-1});
    return record;
  }

  /** Returns the headers as Confluent's client does: a list of pairs, or None. */
  private static String pythonHeaders(ConsumerRecord<String, String> record) {
    String pairs =
        Stream.of(record.headers().toArray())
            .map(header ->
                "('%s', bytes.fromhex('%s'))"
                    .formatted(header.key(), HexFormat.of().formatHex(header.value())))
            .collect(joining(", "));
    return pairs.isEmpty() ? "None" : "[" + pairs + "]";
  }

  /** Runs the page's code block that defines the function, and returns the result of each call. */
  private static List<String> evaluate(String page, String function, Collection<String> calls)
      throws Exception {
    Matcher block =
        Pattern.compile("```python\n([^`]*def " + function + "[^`]*)```")
            .matcher(Files.readString(Path.of("../docs", page)));
    assertThat(block.find()).as("docs/%s defines %s", page, function).isTrue();
    String prints = calls.stream().map(call -> "print(" + call + ")\n").collect(joining());

    Process python =
        new ProcessBuilder(PYTHON, "-X", "utf8", "-").redirectErrorStream(true).start();
    try (var script = python.outputWriter(UTF_8)) {
      script.write("import hashlib\n" + block.group(1) + prints);
    }
    try (var output = python.inputReader(UTF_8)) {
      return output.lines().toList();
    }
  }
}
