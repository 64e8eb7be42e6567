package io.delayline.ops;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Faults;
import io.delayline.local.drill.Site;
import io.delayline.ops.BashRunner.ScriptResult;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs {@code delayline setup --aws} against the emulators. */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class AwsSetupIT {
  private static InProcessCli cli(Site site, String name, AwsProxy... proxies) {
    Map<String, String> environment = new HashMap<>(site.environment());

    environment.put("DELAYLINE_DELAY_QUEUE", name + "-delay");
    environment.put("DELAYLINE_BURST_QUEUE", name + "-burst");
    environment.put("DELAYLINE_TICK_QUEUE", name + "-ticks.fifo");
    environment.put("DELAYLINE_TABLE", name);
    List.of(proxies).forEach(proxy -> environment.putAll(proxy.environment()));
    return new InProcessCli(environment);
  }

  @Test
  void createsWhatCheckNeedsAndThenChangesNothing(OpsTestDeployment deployment) {
    List<String> calls = new CopyOnWriteArrayList<>();
    try (Site site = deployment.newSite("setup");
        AwsProxy sqs = site.sqsProxy();
        AwsProxy dynamo = site.dynamoProxy()) {
      InProcessCli cli = cli(site, "fresh", sqs, dynamo);
      // dynalite has neither TTL nor backups. DynamoDB refuses backups of a new table at first.
      dynamo.fault((call, api) -> {
        if (!call.action().startsWith("Update")) {
          return api.answer(call);
        }
        calls.add(call.action() + " " + call.text());
        return calls.size() == 2 ? backupsUnavailable() : reply(200, "{}");
      });

      ScriptResult first = cli.run("setup --aws");

      assertThat(first.exitCode()).as(first.output()).isZero();
      assertThat(first.output()).doesNotContain("warning  The table");
      assertThat(calls).hasSize(3);
      assertThat(calls.getFirst()).contains("UpdateTimeToLive", "expiresAt", "true");
      assertThat(calls.getLast()).contains("\"PointInTimeRecoveryEnabled\":true");

      dynamo.fault((call, api) -> api.answer(call));
      ScriptResult check = cli.run("check --json");

      assertThat(check.output())
          .contains("\"passed\":true", "fresh-burst", "cancellation on", "\"feature\":")
          .doesNotContain("\"feature\":\"burst queue\"", "\"feature\":\"cancellation\"");

      calls.clear();
      Fault record =
          (call, api) -> {
            calls.add(call.action());
            return api.answer(call);
          };
      List.of(sqs, dynamo).forEach(proxy -> proxy.fault(record));
      ScriptResult second = cli.run("setup --aws");

      assertThat(second.exitCode()).as(second.output()).isZero();
      assertThat(calls).isNotEmpty().allMatch(action -> action.matches("(Get|Describe).*"));
    }
  }

  @Test
  void namesEachMissingPermissionAndHowToFinishTheTable(OpsTestDeployment deployment) {
    try (Site site = deployment.newSite("setup-denied");
        AwsProxy sqs = site.sqsProxy();
        AwsProxy dynamo = site.dynamoProxy()) {
      sqs.fault(Faults.denied(Set.of("sqs:CreateQueue")));
      dynamo.fault(Faults.denied(Set.of("dynamodb:UpdateTimeToLive")));

      ScriptResult result = cli(site, "denied", sqs, dynamo).run("setup --aws");

      assertThat(result.exitCode()).as(result.output()).isEqualTo(1);
      assertThat(result.output())
          .contains(
              "sqs:CreateQueue on the queue denied-delay is not allowed",
              "sqs:CreateQueue on the queue denied-ticks.fifo is not allowed",
              "table denied: created",
              "dynamodb:UpdateTimeToLive on the table denied is not allowed",
              "aws dynamodb update-time-to-live --table-name denied ");
    }
  }

  private static Fault.Reply backupsUnavailable() {
    return reply(
        400, "{\"__type\":\"com.amazonaws.dynamodb#ContinuousBackupsUnavailableException\"}");
  }

  private static Fault.Reply reply(int status, String body) {
    return new Fault.Reply(status, Map.of(), body.getBytes(UTF_8));
  }
}
