package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Site;
import io.delayline.local.drill.TableProbe;
import io.delayline.local.emulator.SqsEmulator;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Follows "Personal data" in docs/operator/security.md, and compares its times with the table's.
 */
@Tag("slow")
@ExtendWith(OpsTestDeployment.DeploymentResolver.class)
class PersonalDataIT {
  @Test
  void aCancelErasesNothingAndItemsExpireWhenThePageSays(OpsTestDeployment deployment) {
    try (Site site = Site.in(deployment.world(), "personal");
        AwsProxy proxy = site.dynamoProxy();
        DynamoDbClient dynamo =
            DynamoDbClient.builder()
                .endpointOverride(proxy.endpoint())
                .region(Region.of(SqsEmulator.REGION))
                .credentialsProvider(
                    StaticCredentialsProvider.create(AwsBasicCredentials.create("local", "local")))
                .build()) {
      String target = site.target("reminders", 1);
      var features = Map.of("DELAYLINE_CANCEL", "on", "DELAYLINE_ID_INDEX", "on");
      site.awaitServing(List.of(site.start(features)));
      InProcessCli cli = new InProcessCli(site.environment()).with(features);
      Instant start = Instant.now().minusSeconds(1);

      cli.run(0, command("send", target));
      await().atMost(Site.START_LIMIT).until(() -> !site.rows().rows().isEmpty());
      assertThat(cli.run(0, command("cancel", target))).contains("CANCELLED");

      ToLongFunction<Map<String, AttributeValue>> days =
          item ->
              Duration.between(start, Instant.ofEpochSecond(TableProbe.number(item, "expiresAt")))
                  .toDays();
      assertThat(site.rows().rows().stream().mapToLong(days)).containsExactly(307L);
      assertThat(
              dynamo.scan(scan -> scan.tableName(site.table())).items().stream()
                  .filter(item -> item.toString().contains("7f3a9c1e"))
                  .mapToLong(days))
          .as("the index entries of the cancel and the message, and the marker")
          .containsOnly(7L, 307L, 322L);
    }
  }

  private static String command(String name, String target) {
    return SecurityPage.read()
        .text()
        .lines()
        .filter(line -> line.startsWith("delayline " + name + " reminders "))
        .findFirst()
        .orElseThrow()
        .replace("delayline ", "")
        .replace("reminders", target);
  }
}
