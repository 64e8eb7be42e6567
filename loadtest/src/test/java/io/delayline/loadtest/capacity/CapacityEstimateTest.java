package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks whole estimates against worked examples and the cost goals. */
class CapacityEstimateTest {
  private static final String WEEK = "--queued 0 --parked-for 84h --burst 0";
  private static final double MILLIONS_PER_MONTH = 100 * 730 / 24.0;
  private static final JsonMapper JSON = new JsonMapper();

  @Test
  void tierMeetsTheCostGoalsOfTheReferenceLoad() throws IOException {
    JsonNode estimate = estimate(WEEK + " --s3");
    assertThat(usd(estimate, "month") - usd(estimate, "network")).isBetween(400.0, 425.0);
    assertThat(usd(estimate, "longPath")).isLessThan(0.15);
    assertThat(quantity(estimate, "s3get") / MILLIONS_PER_MONTH)
        .as("a quarter of 2,016 windows per 43,400 records, and four slices per flush of 580")
        .isCloseTo(504 / 43_400.0 + 4 / 580.0, withinPercentage(2));
    assertThat(quantity(estimate, "s3storage"))
        .as("two copies of 101 GB a day for 32 days")
        .isCloseTo(2 * 101 * 32, withinPercentage(2));
  }

  @Test
  void fixedDelayIsStoredOnce() throws IOException {
    JsonNode estimate = estimate(WEEK + " --s3 --delays 1");
    assertThat(quantity(estimate, "s3put"))
        .as("one per task and second")
        .isCloseTo(2 * 2.628, withinPercentage(1));
    assertThat(quantity(estimate, "s3storage")).isCloseTo(101 * 32, withinPercentage(2));
  }

  @Test
  void retentionFollowsTheDelay() {
    assertThat(DelayRange.fixed(400 * 86_400).retentionDays()).isEqualTo(512);
    assertThat(new DelayRange(0, 20 * 86_400, 0).retentionDays())
        .as("half 32, half 64")
        .isEqualTo(48);
  }

  @Test
  void smallInstallationStaysInline() throws IOException {
    JsonNode tier = estimate(WEEK + " --per-day 10000 --s3");
    assertThat(tier.get("month")).isEqualTo(estimate(WEEK + " --per-day 10000").get("month"));
    assertThat(tier.at("/cheapest/setup/s3").asBoolean(true)).isFalse();
  }

  @Test
  void tierParksTenMillionWithoutPreparingTheTable() throws IOException {
    JsonNode plan = estimate("--s3").get("plan");
    assertThat(plan.get("shards").asInt()).isEqualTo(4);
    assertThat(plan.get("tableWrites").asDouble()).isLessThan(4_000);
  }

  @Test
  void tierCutsTheRequestsOfALargeRecord() throws IOException {
    String large = WEEK + " --per-day 10000 --size 1048576";
    double chunks = usd(estimate(large), "longPath");
    assertThat(chunks).isCloseTo(2 * 1_024 * 0.625 + 256 * 0.125, withinPercentage(1));
    assertThat(usd(estimate(large + " --s3"), "longPath")).isBetween(5.4, chunks / 50);
  }

  @ParameterizedTest
  @CsvSource({
    "196000, 1, 262144, false",
    "197000, 1, 262144, true",
    "300000, 0.5, 262144, false",
    "400000, 1, 1048576, false",
    "410000, 1, 1048576, true"
  })
  void chunksByCompressedSizeAndQueueLimit(int bytes, double left, int limit, boolean isLarge) {
    var setup = new AwsBillingChoices(false, false, NetworkRoute.NAT, limit, false);
    assertThat(new LargeRecordCostModel(new RecordSizeModel(bytes, left), setup).isLarge())
        .isEqualTo(isLarge);
  }

  @Test
  void loneRecordCompressesLessThanABatch() {
    var size = new RecordSizeModel(2_000, 0.2, 0.6);
    assertThat(size.writeUnits(1)).as("1,518 bytes").isEqualTo(2);
    assertThat(size.writeUnits(10)).as("5,244 bytes").isEqualTo(6);
  }

  @Test
  void billsRecoveryAndTraffic() throws IOException {
    JsonNode nat = estimate(WEEK);
    double gbPerByte = 2 * 4 / 3.0 * MILLIONS_PER_MONTH / 1_000;
    assertThat(quantity(nat, "pitr"))
        .as("132 GB a day for 3.5 days and 4 hours")
        .isCloseTo(483, withinPercentage(1));
    assertThat(quantity(nat, "nat"))
        .as("a row is written and read twice; a bundle is sent and received")
        .isCloseTo((1.5 * 1_318 + 1_117) * gbPerByte, withinPercentage(1));
    assertThat(quantity(estimate(WEEK + " --route gateway"), "nat"))
        .isCloseTo(1_117 * gbPerByte, withinPercentage(1));
    assertThat(PriceList.US_EAST_1.provisioned().usd(UnitPrice.WRITE))
        .isCloseTo(0.258, within(0.001));
  }

  @Test
  void billsKafkaTrafficBetweenZonesOnEveryRoute() throws IOException {
    double gbPerByte = 2 / 3.0 * MILLIONS_PER_MONTH / 1_000;
    assertThat(quantity(estimate(WEEK + " --route public"), "zone"))
        .as("1,000 bytes fetched, and produced with 150 bytes of headers")
        .isCloseTo((1_000 + 1_150) * gbPerByte, withinPercentage(0.1));
    assertThat(quantity(estimate(WEEK + " --cancelled 90"), "zone"))
        .as("a cancel is fetched, and its record is not produced")
        .isCloseTo((1_000 + 0.9 * 150 + 0.1 * 1_150) * gbPerByte, withinPercentage(0.1));
    assertThat(quantity(estimate(WEEK + " --per-day 1000 --size 1000000"), "zone"))
        .as("a large record passes Kafka whole")
        .isCloseTo(2 * 2 / 3.0 * 730 / 24, withinPercentage(0.1));
  }

  @ParameterizedTest
  @CsvSource({"nat, 730", "gateway, 730", "endpoints, 730", "public, 0"})
  void billsANatGatewayForPrivateSubnets(String route, double hours) throws IOException {
    assertThat(quantity(estimate(WEEK + " --route " + route), "nathour")).isEqualTo(hours);
  }

  /** The first of 15 tasks runs for 20 + 1 + 18 minutes, and each other one 5 minutes longer. */
  @ParameterizedTest
  @CsvSource({"1, 74", "0, 74", "1460, 30"})
  void billsTheTasksOfABurstUntilScaleInOrTheNextBurst(int perMonth, double meanMinutes)
      throws IOException {
    JsonNode estimate = estimate("--bursts " + perMonth);

    assertThat(estimate.at("/plan/burstReplicas").asInt()).isEqualTo(2 + 15);
    assertThat(estimate.at("/eachBurst/0/quantity").asDouble())
        .isCloseTo(15 * meanMinutes / 60, withinPercentage(0.5));
  }

  @Test
  void recommendationCostsWhatItsOptionsCost() throws IOException {
    assertThat(run(WEEK)).contains("(--s3)", "(--provisioned)", "(--route endpoints)");
    assertThat(estimate(WEEK).at("/cheapest/month").asDouble())
        .isEqualTo(usd(estimate(WEEK + " --s3 --provisioned --route endpoints"), "month"));
  }

  @Test
  void eventBridgeHasTasksForWhatItDeliversAndTrafficForWhatItSchedules() throws IOException {
    JsonNode estimate = estimate(WEEK + " --indexed 100 --cancelled 90");
    JsonNode services = estimate.at("/designs/3/services");
    double gbPerByte = MILLIONS_PER_MONTH / 1_000;
    double message = new RecordSizeModel(1_000, 1).base64Bytes(1);

    assertThat(estimate.at("/plan/replicas").asInt()).isGreaterThan(2);
    assertThat(services.get("Fargate").asDouble())
        .isCloseTo(2 * 730 * (0.03238 + 2 * 0.00356), within(0.01));
    assertThat(services.get("VPC").asDouble())
        .as("all are created through NAT, and a tenth is received and produced")
        .isCloseTo(
            0.045 * (730 + gbPerByte * (message + 400 + 0.1 * message))
                + 0.02 * gbPerByte * 0.1 * 1_150 * 2 / 3,
            withinPercentage(0.1));
    assertThat(estimate("").at("/designs/3/services/Fargate"))
        .as("a burst is invoked too slowly to need more tasks")
        .isEqualTo(services.get("Fargate"));
  }

  @Test
  void omitsAnAbsentBurst() {
    assertThat(run("--burst 0"))
        .contains("USD per month")
        .doesNotContain("Burst lateness", "per burst", "due in one second");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--per-day 0 --burst 0",
        "--per-day 1 --size 100000 --burst 1",
        "--size 1 --delays 18",
        "--size 16777216",
        "--held 100 --queued 0 --indexed 100 --cancelled 100",
        "--indexed 50 --cancelled 100",
        "--indexed 50 --cancelled 100 --delays 1",
        "--per-day 1 --cancelled 100",
        "--per-day 10000000000 --cancelled 100 --parked-for 1s",
        "--parked-for 400d"
      })
  void extremeLoadsGiveFiniteNumbers(String load) {
    assertThat(run("--json --s3 " + load)).doesNotContain("NaN", "Infinity", ": -");
  }

  private static double usd(JsonNode estimate, String name) {
    return estimate.get("usd").get(name).asDouble();
  }

  private static double quantity(JsonNode estimate, String price) {
    return estimate.get("month").findParents("price").stream()
        .filter(item -> item.get("price").asText().equals(price))
        .mapToDouble(item -> item.get("quantity").asDouble())
        .sum();
  }

  private static JsonNode estimate(String options) throws IOException {
    return JSON.readTree(run("--json " + options));
  }

  private static String run(String options) {
    StringWriter out = new StringWriter();
    String[] arguments = ("--in 5000 --out 10000 " + options).split(" ");
    assertThat(CapacityCommand.commandLine().setOut(new PrintWriter(out, true)).execute(arguments))
        .isZero();
    return out.toString();
  }
}
