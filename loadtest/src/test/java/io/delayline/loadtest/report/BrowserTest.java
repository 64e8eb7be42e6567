package io.delayline.loadtest.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.delayline.loadtest.result.LoadTestResults;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders the report in a browser. Skipped, with a message, if none is on the PATH. */
class BrowserTest {
  private static final String PLOT = "<canvas";
  private static final int PLOTS_PER_RUN = 6;

  private static final Optional<Path> BROWSER = browser();

  @TempDir private Path directory = Path.of("");

  @BeforeAll
  static void skipWithoutBrowser() {
    if (BROWSER.isEmpty()) {
      System.out.println(
          "BrowserTest is skipped: neither chromium nor google-chrome is on the PATH.");
    }
    assumeTrue(BROWSER.isPresent());
  }

  @Test
  void rendersARun() throws IOException {
    String dom =
        render(new HtmlReport.NamedMeasurement("run.json", SyntheticMeasurements.burst(16_000)));
    assertThat(dom)
        .contains("✓ </span>100 % within 2 s", "Burst drain rate", "0.69 USD per million");
    assertThat(dom.split(PLOT, -1)).hasSize(PLOTS_PER_RUN + 1);
  }

  @Test
  void comparesTwoRuns() throws IOException {
    String dom =
        render(
            new HtmlReport.NamedMeasurement("before.json", SyntheticMeasurements.burst(4_000)),
            new HtmlReport.NamedMeasurement("after.json", SyntheticMeasurements.burst(8_000)));
    assertThat(dom).contains("before.json", "after.json", "✗ </span>", "+100 %");
  }

  @Test
  void explainsMissingData() throws IOException {
    LoadTestResults nothing =
        SyntheticMeasurements.single(SyntheticMeasurements.emptyRun("<b>nothing</b>"));
    LoadTestResults trickle =
        SyntheticMeasurements.single(
            new SyntheticRun("trickle", 300, 17, 2_000, false, 1)
                .generate(new SplittableRandom(1)));
    assertThat(
            render(
                new HtmlReport.NamedMeasurement("a.json", nothing),
                new HtmlReport.NamedMeasurement("b.json", trickle)))
        .contains("Nothing was sent", "Nothing was delivered", "&lt;b&gt;nothing")
        .contains("✓ </span>100 % within 2 s", "Not reached", "A has no such run");
  }

  /** Returns the DOM after the scripts have run, without script elements. */
  private String render(HtmlReport.NamedMeasurement... sides) throws IOException {
    Path page =
        Files.writeString(directory.resolve("page.html"), HtmlReport.render(List.of(sides)));
    List<String> command =
        new ArrayList<>(
            List.of(
                BROWSER.orElseThrow().toString(),
                "--headless",
                "--disable-gpu",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--no-first-run",
                "--user-data-dir=" + directory.resolve("profile"),
                "--virtual-time-budget=5000",
                "--dump-dom"));
    if (System.getProperty("user.name").equals("root")) {
      command.add("--no-sandbox"); // without it Chromium does not start as root
    }
    command.add(page.toUri().toString());
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    String elements = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return Pattern.compile("<script.*?</script>", Pattern.DOTALL).matcher(elements).replaceAll("");
  }

  private static Optional<Path> browser() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .flatMap(pathEntry ->
            Stream.of("chromium", "google-chrome").map(name -> Path.of(pathEntry, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }
}
