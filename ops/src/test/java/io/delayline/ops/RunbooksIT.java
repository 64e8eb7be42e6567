package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.RelayProcess;
import io.delayline.local.World;
import io.delayline.local.drill.Site;
import io.delayline.local.process.RelayJar;
import io.delayline.testkit.ScaledTimes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Runs every runbook command verbatim against the local environment and moto. Needs the programs
 * {@code aws} and {@code moto_server}.
 */
@Order(1)
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class RunbooksIT {
  /** A command that sets no variable and is not part of a loop. */
  private static final Pattern SELF_CONTAINED = Pattern.compile("(?s)(aws|delayline) .*");

  private static RelayProcess relay;
  private static MotoAccount aws;

  private final Set<String> passed = new HashSet<>();

  /** Uses the default installation, because the runbooks derive names from those of Terraform. */
  @BeforeAll
  static void start(OpsTestDeployment deployment) {
    World world = deployment.world();
    Map<String, String> settings = world.environment();
    settings.putAll(ScaledTimes.EIGHT_SECONDS);
    new InProcessCli(settings).run(0, "setup");
    relay = world.startRelay(RelayJar.find(), "runbooks", settings);
    aws = MotoAccount.start(settings);
    relay.awaitReady(Site.START_LIMIT);
  }

  @AfterAll
  static void stop() {
    try (var _ = relay;
        var _ = aws) {
      relay.stop();
    }
  }

  @TestFactory
  Stream<DynamicTest> commandsRunAsWritten() {
    Runbook operations = Runbook.read(BashRunner.root().resolve("docs/operator/operations.md"));
    return Stream.concat(Stream.of(operations), Runbook.all().stream())
        .map(page -> DynamicTest.dynamicTest(page.name(), () -> run(page)));
  }

  /**
   * Many pages share commands, and each takes a second or more, so one that has passed is left out.
   */
  private void run(Runbook page) {
    List<String> commands =
        page.commands().stream().filter(command -> !passed.contains(command)).toList();
    BashRunner.ScriptResult ended = aws.shell().run("set -x\n" + String.join("", commands));
    assertThat(ended.exitCode()).as("%s\n%s", page.name(), ended.output()).isZero();
    commands.stream().filter(SELF_CONTAINED.asMatchPredicate()).forEach(passed::add);
  }
}
