package io.delayline.local;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .ci/run} and its real checks in a checkout where every tool is a fake. */
@EnabledOnOs(value = OS.LINUX, disabledReason = ".ci/run needs GNU coreutils")
class CiRunTest {
  private static final Path CI = Path.of("../.ci");
  private static final List<String> PARTS =
      List.of("browser", "essential-drills", "essential-terraform");
  private static final String MAVEN =
      """
      echo "$*" >>maven-calls
      reports=loadtest/target/$(echo "$*" | sed -n 's/.*-Dit.reports=\\([a-z-]*\\).*/\\1/p')
      mkdir -p "$reports" loadtest/target/surefire-reports
      echo '<testcase/>' >"$reports/TEST-DrillIT.xml"
      echo 'Tests run: 3, Skipped: 0' >loadtest/target/surefire-reports/BrowserTest.txt
      echo 'Tests run: 3, Failures: 0, Errors: 0, Skipped: 0, Time elapsed: 1 s -- in a.DrillIT'
      echo 'Tests run: 3, Failures: 0, Errors: 0, Skipped: 3, Time elapsed: 1 s -- in a.SkippedIT'
      echo 'Tests run: 3, Skipped: 0, Time elapsed: 1 s -- in io.delayline.sim.combined.CombinedSimulationTest'
      echo 'recover 9 sent, 0 lost, 0 early, lateness p50/p99/max 10/2400/2500 ms'
      """;

  private final Map<String, String> environment = new HashMap<>();
  @TempDir private Path root;

  private record CiResult(int exitCode, String output) {
    List<String> passed() {
      return output
          .lines()
          .filter(line -> line.matches("[\\w-]+: passed .*"))
          .map(line -> line.substring(0, line.indexOf(':')))
          .toList();
    }
  }

  @BeforeEach
  void createCheckout() throws IOException {
    for (String script :
        Stream.concat(Stream.of("run", "common.sh"), checks().stream().map("checks/"::concat))
            .toList()) {
      writeExecutable(".ci/" + script, Files.readString(CI.resolve(script)));
    }
    for (String tool :
        List.of(
            "actionlint",
            "apt-get",
            "chromium",
            "curl",
            "docker",
            "git",
            "npm",
            "shellcheck",
            "debootstrap",
            "python")) {
      fake("bin/" + tool, "");
    }
    for (String script :
        List.of("jdk25", "node20", "base-images", "check-containers", "check-kafka", "launch")) {
      fake("localstack/" + script, "");
    }
    for (String script :
        List.of(".ci/docker-plugins", ".ci/prepare-images", "terraform/check-providers")) {
      fake(script, "");
    }
    fake(".ci/arm64/install-jdk", "");
    fake(".ci/arm64/image-files", "");
    Files.createDirectories(root.resolve("examples/node"));
    Files.createDirectories(root.resolve("kubernetes/tests"));
    fake(".ci/outbox/run", "");
    fake("dist/check-archive", "");
    fake("dist/check-reproducible", "");
    fake("client/check", "");
    fake("client/check-deploy", "");
    fake("simulation/explore", "");
    fake("bin/micromamba", "");
    fake("kubernetes/check", "");
    fake("examples/check-tutorial", "");
    fake("examples/check-application-test", "");
    writeExecutable("ops/src/test/java/a/DrillIT.java", "class DrillIT {}");
    fake("bin/mvn", MAVEN);
    environment.put("PATH", root.resolve("bin") + ":" + System.getenv("PATH"));
    environment.put("PYTHON", "python");
    environment.put("XDG_CACHE_HOME", root.resolve("cache").toString());
    environment.put("LOCALSTACK_STANDIN", "absent");
  }

  @Test
  void runsTheChecksOfASubmissionByDefault() throws Exception {
    CiResult result = run();
    assertThat(result.passed())
        .containsExactlyInAnyOrder(
            "verify",
            "lint",
            "shellcheck",
            "actionlint",
            "tutorial",
            "archive",
            "essential-drills",
            "essential-terraform");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void runsEveryCheckForARelease() throws Exception {
    CiResult result = run("release");
    assertThat(result.passed())
        .containsExactlyInAnyOrderElementsOf(
            checks().stream().filter(name -> !PARTS.contains(name)).toList());
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void limitsNoTimeInASubmission() throws Exception {
    run();
    assertThat(mavenCalls())
        .filteredOn(call -> call.contains("-Pdrills"))
        .isNotEmpty()
        .allMatch(call -> call.contains("-Dtiming.enforced=false"));
  }

  @Test
  void reportsTheTimingProblemsOfASubmission() throws Exception {
    assertThat(run("essential-drills").output())
        .contains("does not limit:\nrecover 9 sent", "essential-drills: passed (");

    fake("bin/mvn", MAVEN + "echo '  timing: 2 duplicates'");
    assertThat(run("essential-drills").output())
        .contains("2500 ms\n  timing: 2 duplicates\n=== Results")
        .contains("essential-drills: passed with timing problems");
  }

  @Test
  void failsWhenTheSimulationCheckRunsNoCombinedSeed() throws Exception {
    fake("bin/mvn", "");
    assertThat(run("simulation").output()).contains("Correct the pattern", "simulation: FAILED");
  }

  @Test
  void buildsOnce() throws Exception {
    run();
    assertThat(builds()).singleElement().asString().startsWith("verify ");

    Files.delete(root.resolve("maven-calls"));
    run("slow", "archive", "console");
    assertThat(builds()).singleElement().asString().endsWith(" package");
  }

  @Test
  void leavesNothingOutOfTheReadmesTestCommand() throws Exception {
    run("release");
    assertThat(builds())
        .singleElement()
        .asString()
        .startsWith("verify ")
        .doesNotContain("skip", "-proc:none", "surefire");
  }

  @Test
  void lintsJavaUnlessVerifyHasDoneSo() throws Exception {
    run("verify", "lint");
    assertThat(mavenCalls()).hasSize(1);

    run("lint");
    assertThat(mavenCalls()).hasSize(3).last().asString().contains("spotless:check");
  }

  @ParameterizedTest
  @CsvSource({
    "UntaggedIT, class UntaggedIT {}",
    "SkippedIT, class SkippedIT { @Test void skipped() {} }",
    "Misnamed, class Misnamed { @ParameterizedTest void unnoticed() {} }",
    "Inheriting, class Inheriting extends StoreContract {}"
  })
  void failsWhenNothingRunsATestClass(String name, String source) throws Exception {
    writeExecutable("ops/src/test/java/a/" + name + ".java", source);
    writeExecutable(
        "ops/src/test/java/a/StoreContract.java", "abstract class StoreContract { @Test }");
    fake(".ci/arm64/install-jdk", "exit 1");
    CiResult result = run("release");
    assertThat(result.output())
        .contains("or delete them:\na." + name + "\n===", "every-test: FAILED");
    assertThat(result.exitCode()).isOne();
  }

  @ParameterizedTest
  @CsvSource({
    "verify, bin/mvn",
    "archive, dist/check-archive",
    "reproducible, dist/check-reproducible",
    "clients, client/check",
    "browser, bin/mvn",
    "console, bin/npm",
    "shellcheck, bin/shellcheck",
    "actionlint, bin/actionlint",
    "example, client/check-deploy",
    "terraform, terraform/check-providers",
    "kubernetes, kubernetes/check",
    "simulation, bin/mvn",
    "explore, simulation/explore",
    "lint, bin/mvn",
    "lint, bin/npm",
    "lint, bin/python",
    "essential-drills, bin/mvn",
    "essential-terraform, terraform/check-providers",
    "kafka, localstack/check-kafka",
    "arm64, localstack/launch",
    "slow, bin/mvn",
    "timing, bin/mvn",
    "drills, bin/mvn",
    "upgrade, bin/mvn",
    "localstack, bin/mvn",
    "image, localstack/check-containers",
    "verify, localstack/jdk25"
  })
  void failsWhenTheToolOfACheckFails(String check, String tool) throws Exception {
    fake(tool, MAVEN + "exit 3");
    CiResult result = run(check);
    assertThat(result.output()).contains(check + ": FAILED").doesNotContain("passed");
    assertThat(result.exitCode()).isOne();
  }

  @Test
  void failsWhenACheckFailsBesideTheOthers() throws Exception {
    fake("dist/check-reproducible", "echo the archives differ; exit 3");
    CiResult result = run("release");
    assertThat(result.output())
        .contains(
            "=== reproducible\nthe archives differ", "reproducible: FAILED", "console: passed")
        .contains("=== Why reproducible failed\nthe archives differ\n=== Results");
    assertThat(result.exitCode()).isOne();
  }

  @Test
  void repeatsTheFailedTestsOfAnEarlyModuleAtTheEnd() throws Exception {
    String failures = "[ERROR] Failures: \n[ERROR]   DrillIT.late\n[ERROR] Tests run: 1\n";
    fake("bin/mvn", "printf '" + failures + "'; seq 100; exit 1");

    assertThat(run("verify").output())
        .contains("=== Why verify failed\n" + failures + "=== Results");
  }

  @ParameterizedTest
  @CsvSource({
    "124, 'clients: passed at the second attempt, after the first one hung'",
    "1, 'clients: FAILED'"
  })
  void repeatsTheClientChecksOnlyAfterATimeout(int firstExitCode, String expected)
      throws Exception {
    fake("client/check", "[ -f tried ] && exit; touch tried; exit " + firstExitCode);
    assertThat(run("clients").output()).contains(expected);
  }

  @Test
  void continuesAfterAFailureAndStillFails() throws Exception {
    fake("bin/shellcheck", "exit 1");
    CiResult result = run("shellcheck", "image");
    assertThat(result.output()).contains("shellcheck: FAILED", "image: passed");
    assertThat(result.exitCode()).isOne();
  }

  @Test
  void failsWhenNoTestRan() throws Exception {
    fake("bin/mvn", MAVEN.replace("DrillIT", "AotCacheIT").replace("Skipped: 0", "Skipped: 3"));
    assertThat(run("drills", "browser").output()).contains("drills: FAILED", "browser: FAILED");
  }

  @Test
  void failsWhenACheckTimesOut() throws Exception {
    fake("bin/mvn", "exec sleep 60");
    environment.put("CI_CHECK_TIMEOUT", "0.2s");
    CiResult result = run("verify");
    assertThat(result.output()).contains("verify: FAILED (timed out)");
    assertThat(result.exitCode()).isOne();
  }

  @Test
  void namesSkippedChecksAndPasses() throws Exception {
    fake("bin/docker", "exit 1");
    fake("terraform/check-providers", "exit 1");
    CiResult result = run("--without-terraform", "release");
    assertThat(result.output())
        .contains("verify: passed", "terraform: SKIPPED", "localstack: SKIPPED", "image: SKIPPED")
        .contains("every-test: SKIPPED");
    assertThat(result.exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "lint, FAILED, 1",
    "shellcheck, FAILED, 1",
    "actionlint, FAILED, 1",
    "terraform, FAILED, 1",
    "essential-terraform, FAILED, 1",
    "image, SKIPPED, 0"
  })
  void failsInCiWhenALinterOrTerraformIsSkipped(String check, String inCi, int exitCode)
      throws Exception {
    fake(".ci/checks/" + check, "echo a tool cannot be installed; exit 77");
    assertThat(run(check).output()).contains(check + ": SKIPPED");

    environment.put("CI", "true");
    CiResult result = run(check);
    assertThat(result.output()).contains(check + ": " + inCi, "a tool cannot be installed");
    assertThat(result.exitCode()).isEqualTo(exitCode);
  }

  @Test
  void leavesTerraformOutOfASubmissionOnRequest() throws Exception {
    fake("terraform/check-providers", "exit 1");
    CiResult result = run("--without-terraform");
    assertThat(result.output()).contains("essential-terraform: SKIPPED (--without-terraform)");
    assertThat(result.exitCode()).isZero();
  }

  @Test
  void saysThatAShallowCloneCannotCheckTheTerraformUpgrades() throws Exception {
    fake("bin/git", "echo true");
    assertThat(run("essential-terraform").output()).contains("; without the upgrades");

    fake("bin/git", "echo false");
    assertThat(run("essential-terraform").output()).contains("stand-ins for AWS (");
  }

  @Test
  void namesTheChecksThatPassedOnlyAgainstAStandIn() throws Exception {
    fake("bin/docker", "[ \"$1\" != pull ]");
    fake("standin", "");
    environment.put("LOCALSTACK_STANDIN", root.resolve("standin").toString());
    assertThat(run("localstack", "image", "shellcheck").output())
        .contains("localstack: passed only against a stand-in, not LocalStack (")
        .contains("image: passed only against a stand-in, not LocalStack (")
        .contains("shellcheck: passed (");
  }

  @Test
  void namesEachStandInOnce() throws Exception {
    fake(".ci/checks/image", "printf 'with %s\\n' b a b >>\"$CI_CAVEATS\"");
    assertThat(run("image").output()).contains("image: passed with b; with a (");
  }

  @Test
  void rejectsAnUnknownCheckBeforeRunningAny() throws Exception {
    CiResult result = run("verify", "drils");
    assertThat(result.output()).startsWith("Unknown check or option: drils");
    assertThat(result.exitCode()).isEqualTo(2);
  }

  private List<String> builds() throws IOException {
    return mavenCalls().stream().filter(call -> !call.contains("-Pprebuilt")).toList();
  }

  private List<String> mavenCalls() throws IOException {
    return Files.readAllLines(root.resolve("maven-calls"));
  }

  private static List<String> checks() throws IOException {
    try (Stream<Path> files = Files.list(CI.resolve("checks"))) {
      return files.map(file -> file.toFile().getName()).toList();
    }
  }

  private CiResult run(String... arguments) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(root.resolve(".ci/run").toString());
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new CiResult(process.waitFor(), output);
  }

  private void fake(String name, String commands) throws IOException {
    writeExecutable(name, "#!/bin/sh\n" + commands + "\n");
  }

  private void writeExecutable(String name, String content) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
