package io.delayline.ops;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.config.Config;
import io.delayline.ops.action.smoke.SmokeRunner;
import io.delayline.ops.wiring.InstallationPorts;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The read-only policy that Terraform outputs allows the commands' AWS calls, and no others. */
class OperatorPolicyTest {
  private static final Path POLICIES = Path.of("..", "terraform", "user-policies.tf");
  private static final Pattern ACTION = Pattern.compile("\"((?:sqs|dynamodb|s3):[A-Z]\\w+)\"");
  private static final Pattern CLIENT =
      Pattern.compile("software/amazon/awssdk/services/(\\w+)/\\w+Client");

  /** These create resources, or run the relay's code (see RoleTest). */
  private static final Pattern RELAY_COMMANDS =
      Pattern.compile(".*/(setup/.*|check/.*|(Check|Run|Setup|Shards)Command.*)");

  private static final String RECOVERY = "io/delayline/ops/recovery/";

  /** Only what the command reaches counts, because a dry run uses a part of these classes. */
  private static final Pattern RECOVERY_CLASSES =
      Pattern.compile("io/delayline/ops/(recovery|source/table)/.*");

  private static final Set<String> NO_CALLS =
      Set.of("builder", "close", "serviceClientConfiguration");
  private static final Map<String, String> RENAMED =
      Map.of(
          "dynamodb:ExecuteStatement",
          "dynamodb:PartiQLSelect",
          "sqs:SendMessageBatch",
          "sqs:SendMessage",
          "s3:GetObjectAsBytes",
          "s3:GetObject",
          "s3:ListObjectsV2",
          "s3:ListBucket",
          "s3:GetBucketLifecycleConfiguration",
          "s3:GetLifecycleConfiguration",
          "s3:PutBucketLifecycleConfiguration",
          "s3:PutLifecycleConfiguration");

  /**
   * The runbooks read quotas and backups, and S3 needs ListBucket to report a missing object as
   * 404.
   */
  private static final Set<String> WITHOUT_CALL =
      Set.of(
          "dynamodb:DescribeContinuousBackups",
          "dynamodb:DescribeLimits",
          "dynamodb:ListBackups",
          "s3:ListBucket");

  @Test
  void readOnlyPolicyGrantsExactlyWhatTheCommandsCall() throws IOException, URISyntaxException {
    String policies = Files.readString(POLICIES);
    String readOnly = policies.substring(0, policies.indexOf("operator_write_statements"));
    Set<String> granted =
        ACTION.matcher(readOnly).results().map(action -> action.group(1)).collect(toSet());

    Set<String> called = calls(method -> changesPurges(method) || makesOtherChanges(method));

    assertThat(granted).containsAll(called);
    assertThat(granted).filteredOn(action -> !called.contains(action)).isSubsetOf(WITHOUT_CALL);
  }

  @Test
  void policyWithChangesGrantsWhatAPurgeCalls() throws IOException, URISyntaxException {
    Set<String> writes = new HashSet<>(calls(OperatorPolicyTest::makesOtherChanges));
    writes.removeAll(calls(method -> changesPurges(method) || makesOtherChanges(method)));

    assertThat(writes).containsExactly("dynamodb:UpdateItem");
    assertThat(POLICIES)
        .content()
        .containsSubsequence("operator_write_statements", "local.relay_statements");
    assertThat(POLICIES.resolveSibling("relay-role.tf"))
        .content()
        .contains("\"dynamodb:UpdateItem\"");
  }

  @Test
  void policyWithChangesGrantsEveryCall() throws IOException, URISyntaxException {
    String policies =
        Files.readString(POLICIES) + Files.readString(POLICIES.resolveSibling("relay-role.tf"));

    assertThat(calls(_ -> false))
        .contains("dynamodb:BatchWriteItem", "s3:PutObject")
        .isSubsetOf(ACTION.matcher(policies).results().map(action -> action.group(1)).toList());
  }

  /** Whether a method creates resources, carries out a recovery or stops a series in the table. */
  private static boolean makesOtherChanges(CallGraph.Method method) {
    return (method.owner().equals(RECOVERY + "Recovery") && method.name().startsWith("restore"))
        || method.name().equals("stopInTable")
        || method.owner().startsWith("io/delayline/ops/action/setup/");
  }

  private static boolean changesPurges(CallGraph.Method method) {
    return method.owner().equals("io/delayline/feature/purge/PurgeStore")
        && method.name().equals("replace");
  }

  private static Set<String> calls(Predicate<CallGraph.Method> excluded)
      throws IOException, URISyntaxException {
    return new CallGraph(InstallationPorts.class, Config.class)
            .reachableFrom(
                type ->
                    type.startsWith("io/delayline/ops/")
                        && !RECOVERY_CLASSES.matcher(type).matches()
                        && !RELAY_COMMANDS.matcher(type).matches(),
                excluded)
            .stream()
            .filter(call -> CLIENT.matcher(call.owner()).matches())
            .filter(call -> !NO_CALLS.contains(call.name()))
            .map(OperatorPolicyTest::permission)
            .collect(toSet());
  }

  @Test
  void policiesNameTheSmokeTestsTarget() {
    assertThat(POLICIES).content().contains("\"" + SmokeRunner.DEFAULT_TARGET + "\"");
  }

  private static String permission(CallGraph.Method call) {
    String action =
        CLIENT.matcher(call.owner()).replaceFirst("$1:")
            + call.name().substring(0, 1).toUpperCase(Locale.ROOT)
            + call.name().substring(1);
    return RENAMED.getOrDefault(action, action);
  }
}
