package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs commands against a table that never answers their first call of each action. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class SlowTableIT {
  @Test
  void oneSlowCallEndsNoCommand(OpsTestDeployment deployment) {
    try (Site site = deployment.newSite("slowtable");
        AwsProxy table = site.dynamoProxy()) {
      String target = site.target("orders", 1);
      site.awaitServing(List.of(site.start(Map.of())));
      var cli = new InProcessCli(site.environment());
      var _ = cli.run("send %s --id known --for 2h --value x".formatted(target));
      Awaitility.await()
          .until(() -> cli.run("find %s --id known".formatted(target)).output().contains("PARKED"));
      BashRunner shell = OpsTestDeployment.shell(site.environment()).with(table.environment());
      String lines = "printf '{\"id\": \"%s\", \"value\": \"x\"}\\n' known new";

      Map.of(
              "delayline find %s --id known".formatted(target),
              "PARKED",
              "delayline export",
              "\"known\"",
              "%s | delayline send %s --jsonl --for 2h --if-absent --dry-run"
                  .formatted(lines, target),
              "1 absent")
          .forEach((command, answer) -> {
            Set<String> called = ConcurrentHashMap.newKeySet();
            table.fault((call, api) ->
                (called.add(call.action()) ? Faults.blackHole() : Fault.NONE).answer(call, api));

            BashRunner.ScriptResult result = shell.run(command);

            assertThat(result.output()).as(command).contains(answer).doesNotContain("unknown");
            assertThat(result.exitCode()).as(result.output()).isZero();
          });
    }
  }
}
