package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/** Prices tfvars files, among them the templates that promise a cost. */
class TerraformVariablesTest {
  private static final Path TEMPLATES = Path.of("..", "terraform", "env");
  private static final String IDLE = "--per-day 0 --burst 0";

  private final StringWriter out = new StringWriter();
  @TempDir private Path directory;

  @Test
  void productionTemplateCarriesTheReferenceLoadForUnder600UsdWithItsNetwork() throws IOException {
    JsonNode estimate =
        estimate(TEMPLATES.resolve("prod.tfvars"), "--queued 0 --parked-for 84h --burst 0");

    assertThat(estimate.at("/usd/month").asDouble()).isCloseTo(599.5, within(0.4));
    assertThat(estimate.at("/setup/route").asText()).isEqualTo("ENDPOINTS");
    assertThat(estimate.at("/usd/network").asDouble()).isCloseTo(183.9, within(0.5));
  }

  @ParameterizedTest
  @CsvSource({"--indexed 0, 65", "--indexed 100 --cancelled 90, 150"})
  void smallTemplateCarriesAMillionADayWithinItsBudget(String ids, double usd) throws IOException {
    JsonNode estimate =
        estimate(
            TEMPLATES.resolve("small.tfvars"),
            "--queued 0 --parked-for 84h --burst 0 --per-day 1000000 " + ids);

    assertThat(estimate.at("/usd/month").asDouble()).isBetween(0.9 * usd, usd);
  }

  @Test
  void smallTemplateIdlesForAtMost35Usd() throws IOException {
    JsonNode estimate = estimate(TEMPLATES.resolve("small.tfvars"), IDLE);

    assertThat(estimate.at("/usd/month").asDouble()).isBetween(20.0, 35.0);
  }

  @Test
  void billsEverythingThatAnIdleInstallationUses() throws IOException {
    Path file =
        write(
            """
            architecture = "X86_64" # cpu = 4096
            # sqs_endpoint = true
            /*
            s3_tier = "on"
            */
            assign_public_ip = true
            cpu    = 256
            memory = "512"
            tasks = {
              max = 9
              min = 3
            }
            """);

    double tasks = 3 * 730 * (1.25 * (0.25 * 0.03238 + 0.5 * 0.00356) + 0.005);
    double sqs = 3 * 2 * 2.628 * 0.40 + (3 + 45 + 14) * 0.0438 * 0.50;
    double monitoring = 81 * 0.30 + 41 * 0.10 + 3 + 3 * 0.438;
    JsonNode services = estimate(file, IDLE).at("/designs/0/services");
    assertThat(services.get("Fargate").asDouble() + services.get("VPC").asDouble())
        .isCloseTo(tasks, within(0.01));
    assertThat(services.get("SQS").asDouble()).isCloseTo(sqs, within(0.01));
    assertThat(services.get("CloudWatch").asDouble()).isCloseTo(monitoring, within(0.01));
  }

  @Test
  void largerBundlesHoldMoreRecords() throws IOException {
    Path file = write("settings = {\n  DELAYLINE_BUNDLE_BYTES = \"81920\"\n}");
    RecordSizeModel size = CapacityCommand.estimate("--tfvars=" + file).load().size();

    assertThat(size.maxRecordsPerBundle())
        .as("61,440 bytes before Base64, 1,100 each")
        .isEqualTo(55);
  }

  @Test
  void smallerTasksCarryLessOfThePeak() throws IOException {
    assertThat(estimate(write("cpu = 512"), "--burst 0").at("/plan/replicas").asInt())
        .as("3,472 records/s at 1,000 each")
        .isEqualTo(4);
  }

  @ParameterizedTest
  @ValueSource(ints = {256, 512, 1024, 2048, 4096, 16384})
  void assumesTheDeliveryRateThatTheModuleGivesTheForecast(int cpu) throws IOException {
    String module = Files.readString(TEMPLATES.resolveSibling("relay.tf"));
    String table =
        module.lines().filter(it -> it.contains("first_burst_rates =")).findFirst().orElseThrow();
    int rate =
        Pattern.compile("(\\d+) = (\\d+)")
            .matcher(table)
            .results()
            .filter(size -> Integer.parseInt(size.group(1)) <= cpu)
            .mapToInt(size -> Integer.parseInt(size.group(2)))
            .max()
            .orElseThrow();

    assertThat(estimate(write("cpu = " + cpu), IDLE).at("/limits/rates/out").asInt())
        .isEqualTo(rate);
  }

  @Test
  void optionsTakePrecedenceOverTheFile() throws IOException {
    JsonNode fleet = estimate(write("cpu = 256\nmemory = 512"), IDLE + " --vcpu 2").get("fleet");

    assertThat(fleet.get("vcpu").asDouble()).isEqualTo(2);
    assertThat(fleet.get("gb").asDouble()).isEqualTo(0.5);
  }

  @ParameterizedTest
  @ValueSource(strings = {"off", "obey", "packed"})
  void billsTheAlarmOnTheWaitInEveryCancelMode(String mode) throws IOException {
    Path file = write("settings = {\n  DELAYLINE_CANCEL = \"" + mode + "\"\n}");

    assertThat(TerraformVariables.optionsOf(file)).containsEntry("--alarms", "41");
  }

  @ParameterizedTest
  @ValueSource(strings = {"on", "packed"})
  void fileWithoutSettingsIsPricedWithPacksAndTheIdIndex(String mode) throws IOException {
    String load = "--per-day 100000000 --indexed 50 --cancelled 90";
    JsonNode byDefault = estimate(write(""), load);
    out.getBuffer().setLength(0);
    Path file =
        write(
            "settings = {\n  DELAYLINE_CANCEL = \"%s\"\n  DELAYLINE_ID_INDEX = \"on\"\n}"
                .formatted(mode));

    assertThat(byDefault).isEqualTo(estimate(file, load));
    assertThat(byDefault.toString()).contains("packs of", "index");
  }

  @Test
  void unusableFileIsAUsageError() throws IOException {
    assertThat(run(directory.resolve("missing"), IDLE)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(out.toString()).contains("Cannot read --tfvars");
    assertThat(run(write("cpu = large"), IDLE)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(out.toString()).contains("cpu in --tfvars is 'large'");
  }

  @ParameterizedTest
  @CsvSource({
    "s3_tier, onn, off or read or on",
    "burst_queue, true, on or drain or off",
    "monitoring, alarm, full or alarms",
    "architecture, x86_64, ARM64 or X86_64",
    "fetch_from_own_zone, on, false or true",
    "assign_public_ip, yes, false or true",
    "sqs_endpoint, on, false or true"
  })
  void misspelledValueIsNotPricedAsTheDefault(String variable, String value, String allowed)
      throws IOException {
    Path file = write("%s = \"%s\"".formatted(variable, value));

    assertThat(run(file, IDLE)).isEqualTo(CommandLine.ExitCode.USAGE);
    assertThat(out.toString())
        .contains("%s in --tfvars is '%s'. Write %s.".formatted(variable, value, allowed));
  }

  @Test
  void acceptsWhatTheModuleAndTheRelayAccept() throws IOException {
    Path file = write("s3_tier = null\nsettings = {\n  \"DELAYLINE_CANCEL\" = \"PACKED\"\n}");
    JsonNode setup = estimate(file, IDLE).get("setup");

    assertThat(setup.get("s3").asBoolean()).isFalse();
    assertThat(setup.get("packed").asBoolean()).isTrue();
  }

  @Test
  void reportGivesNoPriceForDelaysThatTheLoadLacks() {
    assertThat(run(TEMPLATES.resolve("small.tfvars"), "--queued 0 --per-day 1000000")).isZero();

    assertThat(out.toString()).contains("due in over 15 min").doesNotContain("are due within 15");
  }

  private Path write(String text) throws IOException {
    return Files.writeString(directory.resolve("test.tfvars"), text);
  }

  private JsonNode estimate(Path file, String options) throws IOException {
    assertThat(run(file, options + " --json")).as("%s", out).isZero();
    return new JsonMapper().readTree(out.toString());
  }

  private int run(Path file, String options) {
    var writer = new PrintWriter(out, true);
    String[] arguments = ("--tfvars " + options).split(" ");
    arguments[0] += "=" + file;
    return CapacityCommand.commandLine().setOut(writer).setErr(writer).execute(arguments);
  }
}
