package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.Ports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.awaitility.Awaitility;

/**
 * Emulates the other AWS services that runbooks use (ECS, CloudWatch, ECR) with moto, seeded with
 * the resources that Terraform creates.
 */
final class MotoAccount implements AutoCloseable {
  private static final String NAME = "delayline";

  private final BashRunner shell;
  private final Process moto;

  private MotoAccount(BashRunner shell, Process moto) {
    this.shell = shell;
    this.moto = moto;
  }

  /** Starts moto with an ECS service whose replicas have these settings. */
  static MotoAccount start(Map<String, String> installation) {
    BashRunner plain = OpsTestDeployment.shell(installation);
    assertThat(plain.run("command -v aws; command -v moto_server").exitCode())
        .as("aws and moto_server must be on the PATH: pip install awscli 'moto[server]'")
        .isZero();
    int port = Ports.free();
    Process moto = moto(port);
    try {
      awaitReady(port);
      BashRunner shell = plain.with(settings(plain, "http://" + Ports.HOST + ":" + port));
      BashRunner.ScriptResult made =
          shell.run(CREATE_RESOURCES.formatted(containerDefinitions(installation)));
      assertThat(made.exitCode()).as(made.output()).isZero();
      return new MotoAccount(shell.with(exported(shell)), moto);
    } catch (RuntimeException | AssertionError e) {
      moto.destroy();
      throw e;
    }
  }

  private static final String CREATE_RESOURCES =
      """
      aws ecs create-cluster --cluster-name "$NAME"
      aws ecs register-task-definition --family "$NAME" --container-definitions '%s'
      aws ecs create-service --cluster "$NAME" --service-name "$NAME" --task-definition "$NAME" --desired-count 2
      aws application-autoscaling register-scalable-target --service-namespace ecs \
        --scalable-dimension ecs:service:DesiredCount --resource-id "service/$NAME/$NAME" \
        --min-capacity 2 --max-capacity 20
      aws logs create-log-group --log-group-name "/delayline/$NAME"
      aws ecr create-repository --repository-name "$NAME"
      aws dynamodb create-table --table-name delayline \
        --billing-mode PAY_PER_REQUEST --attribute-definitions AttributeName=pk,AttributeType=S \
        --key-schema AttributeName=pk,KeyType=HASH
      """;

  /** The relay's container, with its environment. */
  private static String containerDefinitions(Map<String, String> environment) {
    StringBuilder variables = new StringBuilder();
    environment.forEach((name, value) -> {
      if (name.startsWith("DELAYLINE_")) {
        variables.append(variables.isEmpty() ? "" : ",");
        variables.append("{\"name\":\"%s\",\"value\":\"%s\"}".formatted(name, value));
      }
    });
    return "[{\"name\":\"relay\",\"image\":\"relay\",\"memory\":2048,\"environment\":[%s]}]"
        .formatted(variables);
  }

  /** Wraps the AWS CLI to send SQS calls to the emulator, and all others to moto. */
  private static Map<String, String> settings(BashRunner plain, String endpoint) {
    try {
      Path bin = Files.createTempDirectory(Path.of("target"), "bin-").toAbsolutePath();
      Path aws = bin.resolve("aws");
      Files.writeString(
          aws,
          """
          #!/bin/bash
          # Not every version of the AWS CLI reads these variables.
          endpoint=$AWS_ENDPOINT_URL
          [[ $1 != sqs ]] || endpoint=$AWS_ENDPOINT_URL_SQS
          exec %s "$@" --endpoint-url "$endpoint"
          """
              .formatted(plain.run("command -v aws").output().strip()));
      Files.setPosixFilePermissions(aws, PosixFilePermissions.fromString("rwxr-xr-x"));
      return Map.of(
          "PATH",
          bin + ":" + plain.environment().get("PATH"),
          "AWS_ENDPOINT_URL",
          endpoint,
          "AWS_DEFAULT_REGION", // read by AWS CLI v1
          "eu-central-1",
          "AWS_REGION",
          "eu-central-1", // as in docs/operator/operations.md
          "NAME",
          NAME);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the variables exported by the shell setup in docs/operator/operations.md. */
  private static Map<String, String> exported(BashRunner shell) {
    BashRunner.ScriptResult settings = shell.run("eval \"$(delayline settings)\"; env");
    assertThat(settings.exitCode()).as(settings.output()).isZero();
    Map<String, String> exported = new HashMap<>();
    settings
        .output()
        .lines()
        .filter(line -> line.matches("(DELAYLINE_\\w+|QUEUE|TICKS)=.*"))
        .forEach(line -> exported.put(line.split("=", 2)[0], line.split("=", 2)[1]));
    assertThat(exported).containsKeys("QUEUE", "TICKS", "DELAYLINE_TABLE");
    return exported;
  }

  private static Process moto(int port) {
    try {
      return new ProcessBuilder("moto_server", "-H", Ports.HOST, "-p", String.valueOf(port))
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void awaitReady(int port) {
    URI uri = URI.create("http://" + Ports.HOST + ":" + port + "/moto-api/");
    try (HttpClient client = HttpClient.newHttpClient()) {
      Awaitility.await("moto")
          .atMost(Duration.ofSeconds(60))
          .ignoreExceptions()
          .until(() ->
              client
                      .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.discarding())
                      .statusCode()
                  < 500);
    }
  }

  BashRunner shell() {
    return shell;
  }

  @Override
  public void close() {
    moto.destroy();
  }
}
