package io.delayline.loadtest.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bills in docs/operator/capacity.md and in the README are those that the model prints. */
class CapacityPageTest {
  private static final String PAGE = "docs/operator/capacity.md";
  private static final String EXAMPLE =
      "(?s)\nloadtest/capacity --tfvars (\\S+) (.*?)\\\\\n(.*?)\n";
  private static final String ROW =
      "\\| `(\\w+)` \\| `(--.*)` \\| (\\d+) \\| ([\\d,]+) \\| ([\\d,]+) \\| ([\\d,]+) \\|";
  private static final String WEEK = "--parked-for 84h";
  private static final String HALF_HOUR = "--parked-for 30m --delays 1";

  @Test
  void theExampleCostsWhatThePageSays() throws IOException {
    MatchResult example = find(PAGE, EXAMPLE).getFirst();

    JsonNode estimate = estimate(example.group(1), example.group(2) + example.group(3));

    assertThat(exampleBill()).isEqualTo(bill(estimate));
  }

  @Test
  void eachLoadNeedsTheTasksAndCostsTheBillOfItsRow() throws IOException {
    String commonOptions = find(PAGE, EXAMPLE).getFirst().group(2);

    assertThat(find(PAGE, ROW))
        .isNotEmpty()
        .allSatisfy(row -> {
          String template = "terraform/env/" + row.group(1) + ".tfvars";
          String options =
              (row.group(2).contains(HALF_HOUR) ? commonOptions.replace(WEEK, "") : commonOptions)
                  + row.group(2);
          JsonNode estimate = estimate(template, options);
          assertThat(List.of(row.group(3), row.group(4), row.group(5), row.group(6)))
              .as(row.group())
              .containsExactly(
                  estimate.at("/plan/replicas").asText(),
                  bill(estimate),
                  bill(estimate(template, options + " --provisioned")),
                  dollars(estimate.at("/designs/3/month")));
        });
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "without ids | --indexed 0",
        "with ids | --indexed 100",
        "with ids, 90 % cancelled by id | --indexed 100 --cancelled 90",
        "with ids, 90 % cancelled by due time | --cancelled 90"
      })
  void theSteadyRatesAreThoseOfTheModel(String work, String options) throws IOException {
    String rate = find(PAGE, "Steady load " + work + " \\| ([\\d,]+)").getFirst().group(1);

    assertIsTheModelsRate(rate, HALF_HOUR + " " + options);
  }

  @Test
  void theEstimateWithoutPacksIsThatOfTheModel() throws IOException {
    String rate =
        find("docs/maintainer/measurements.md", "the model estimates (\\d+)").getFirst().group(1);

    assertIsTheModelsRate(rate, "--parked-for 2m --delays 1 --indexed 100 --cancelled 90");
  }

  private static void assertIsTheModelsRate(String rate, String options) throws IOException {
    var estimate = CapacityCommand.estimate(("--queued 0 " + options).split(" "));
    SteadyLoad load = estimate.load();
    double tasks = estimate.limits().rates().tasksFor(load, 1);

    assertThat(Double.parseDouble(rate.replace(",", "")))
        .isCloseTo(load.perSecond() / tasks, withinPercentage(2));
  }

  @Test
  void theReadmeRepeatsOnlyBillsFromThePage() throws IOException {
    List<String> bills = new ArrayList<>(List.of(exampleBill()));
    find(PAGE, ROW).forEach(row -> bills.addAll(List.of(row.group(4), row.group(6))));

    assertThat(find("README.md", "([\\d,]+) USD").stream().map(bill -> bill.group(1)))
        .isNotEmpty()
        .isSubsetOf(bills);
  }

  private static String exampleBill() throws IOException {
    return find(PAGE, "\\*\\*([\\d,]+) USD a month").getFirst().group(1);
  }

  private static List<MatchResult> find(String page, String regex) throws IOException {
    return Pattern.compile(regex).matcher(Files.readString(Path.of("..", page))).results().toList();
  }

  private static JsonNode estimate(String template, String options) throws IOException {
    StringWriter out = new StringWriter();
    String[] arguments = ("--json --tfvars ../" + template + " " + options).split(" +");
    assertThat(CapacityCommand.commandLine().setOut(new PrintWriter(out, true)).execute(arguments))
        .isZero();
    return new JsonMapper().readTree(out.toString());
  }

  private static String bill(JsonNode estimate) {
    return dollars(estimate.at("/usd/month"));
  }

  /** Returns whole dollars, with at most three significant digits. */
  private static String dollars(JsonNode usd) {
    long dollars = Math.round(usd.asDouble());
    return String.format(
        Locale.ROOT, "%,d", new BigDecimal(dollars, new MathContext(3)).longValue());
  }
}
