package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.delayline.runtime.AwsPrices;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class CapacityCommandTest {
  private final CommandLine line = CapacityCommand.commandLine();
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void printsTheSummaryFirst() {
    assertThat(run("--burst", "1000000", "--delays", "18", "--out", "10000")).isZero();
    assertThat(out.toString().lines().limit(8))
        .anySatisfy(text -> assertThat(text).contains("USD per month"))
        .anySatisfy(text -> assertThat(text).contains("1 million that are due in one second"))
        .anySatisfy(text -> assertThat(text).contains("the limit is"));
    assertThat(out.toString()).doesNotContain("NaN").doesNotContain("Infinity");
  }

  @Test
  void printsTheEstimateAsJson() throws Exception {
    assertThat(run("--json", "--prices", "sqs=0,fifo=0")).isZero();
    JsonNode json = new JsonMapper().readTree(out.toString());
    assertThat(json.at("/plan/shards").asInt()).isEqualTo(23);
    assertThat(json.at("/designs/0/services/SQS").asDouble(-1)).isZero();
    double lines =
        json.get("month").findValues("usd").stream().mapToDouble(JsonNode::asDouble).sum();
    double burst =
        json.get("eachBurst").findValues("usd").stream().mapToDouble(JsonNode::asDouble).sum();
    assertThat(json.at("/usd/month").asDouble()).isCloseTo(lines + burst, within(0.01));
  }

  /** A million records a day for 730 hours, and entries of 280 bytes for 7.5 days. */
  @Test
  void billsAWriteAReadAndStoragePerIndexedRecord() throws Exception {
    assertThat(run("--json", "--per-day", "2000000", "--indexed", "50")).isZero();
    assertThat(new JsonMapper().readTree(out.toString()).get("month"))
        .filteredOn(item -> item.get("purpose").asText().equals("index"))
        .map(item -> Math.round(100 * item.get("quantity").asDouble()))
        .containsExactly(3042L, 3042L, 210L);
  }

  /** 0.876 million occurrences a month, so few that 98 % have their own message and row. */
  @Test
  void billsAClaimAndThreeQueueCallsPerOccurrenceAndARowForADistantOne() throws Exception {
    String load = "--per-day 0 --burst 0 --size 500 --occurrences 28800 --series-every ";
    assertThat(seriesQuantities(load + "1m")).containsExactly(9L, 26L);
    assertThat(seriesQuantities(load + "1h")).startsWith(9L, 51L, 17L);
  }

  /** Returns tenths of a million. */
  private List<Long> seriesQuantities(String options) throws Exception {
    return estimate(options)
        .get("month")
        .valueStream()
        .filter(item -> item.get("purpose").asText().equals(SeriesCostModel.PURPOSE))
        .map(item -> Math.round(10 * item.get("quantity").asDouble()))
        .toList();
  }

  @Test
  void spreadRemovesTheLatenessOfABurstButItsRecordsShareFewerRows() throws Exception {
    JsonNode atOnce = estimate("--per-day 0 --size 200");
    JsonNode spread = estimate("--per-day 0 --size 200 --burst-spread 1h");
    JsonNode inTier = estimate("--per-day 0 --size 200 --burst-spread 1h --s3");

    assertThat(atOnce.at("/designs/0/burstSeconds").asDouble()).isGreaterThan(10);
    assertThat(spread.at("/designs/0/burstSeconds").asDouble()).isZero();
    assertThat(spread.at("/plan/burstReplicas").asInt()).isEqualTo(2);
    assertThat(burstWrites(spread))
        .isGreaterThan(3 * burstWrites(atOnce))
        .isGreaterThan(100 * burstWrites(inTier));
  }

  private static double burstWrites(JsonNode estimate) {
    return estimate
        .get("eachBurst")
        .valueStream()
        .filter(item -> item.get("price").asText().equalsIgnoreCase(UnitPrice.WRITE.name()))
        .mapToDouble(item -> item.get("quantity").asDouble())
        .sum();
  }

  private JsonNode estimate(String options) throws Exception {
    out.getBuffer().setLength(0);
    assertThat(run((options + " --json").split(" "))).isZero();
    return new JsonMapper().readTree(out.toString());
  }

  @Test
  void zeroLoadGivesFiniteNumbers() {
    assertThat(run("--per-day", "0", "--burst", "1")).isZero();
    assertThat(out.toString()).doesNotContain("NaN").doesNotContain("Infinity");
  }

  @Test
  void acceptsTheRelayPriceFormat() {
    assertThat(run("--prices", AwsPrices.US_EAST_1.toString())).isZero();
    String same = out.toString();
    out.getBuffer().setLength(0);
    assertThat(run()).isZero();
    assertThat(out).hasToString(same);
  }

  @Test
  void invalidOptionsAreUsageErrors() {
    assertThat(run("--held", "60", "--queued", "60")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(err.toString()).contains("100 % together");
    assertThat(run("--cancelled", "101")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(run("--cancelled", "-1")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(err.toString()).contains("--cancelled must be between 0 and 100");
    assertThat(run("--prices", "gold=1")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(run("--prices", "sqs=-1")).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(run("--burst-delay", "soon")).isEqualTo(CommandLine.ExitCode.USAGE);
  }

  @Test
  void helpListsPriceSources() {
    String help = line.getUsageMessage(CommandLine.Help.Ansi.OFF);
    for (UnitPrice price : UnitPrice.values()) {
      assertThat(help).contains(price.key(), price.source());
    }
  }

  private int run(String... arguments) {
    line.setOut(new PrintWriter(out, true));
    line.setErr(new PrintWriter(err, true));
    return line.execute(arguments);
  }
}
