package io.delayline.adapter.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.runtime.ClockSkewMonitor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.s3.S3Client;

/** The clients have no socket timeout, so the call's timeouts must end every kind of stall. */
class StalledCallTest {
  private static final AwsClientLimits LIMITS = new AwsClientLimits(1, Duration.ofSeconds(2));

  private final ClockSkewMonitor clock =
      new ClockSkewMonitor(Clock.systemUTC(), System::nanoTime, Duration.ofSeconds(2));
  private final Properties original = (Properties) System.getProperties().clone();

  enum Stall {
    IN_THE_HANDSHAKE("https", ""),
    BEFORE_THE_RESPONSE("http", ""),
    IN_THE_BODY("http", "HTTP/1.1 200 OK\r\nContent-Length: 100\r\n\r\n{");

    private final String scheme;
    private final String response;

    Stall(String scheme, String response) {
      this.scheme = scheme;
      this.response = response;
    }
  }

  @BeforeEach
  void useDummyCredentials() {
    System.setProperty("aws.region", "eu-central-1");
    System.setProperty("aws.accessKeyId", "test");
    System.setProperty("aws.secretAccessKey", "test");
  }

  @AfterEach
  void restore() {
    System.getProperties().keySet().retainAll(original.keySet());
    System.getProperties().putAll(original);
  }

  @ParameterizedTest
  @EnumSource
  void endsACallToTheTable(Stall stall) throws IOException {
    assertEnds(
        stall,
        endpoint -> {
          try (var factory = AwsClientFactory.fromEnvironment();
              var table =
                  factory.client(
                      DynamoDbClient.builder().endpointOverride(endpoint), clock, LIMITS)) {
            table.describeTable(request -> request.tableName("messages"));
          }
        });
  }

  @ParameterizedTest
  @EnumSource
  void endsTheDownloadOfAnObject(Stall stall) throws IOException {
    assertEnds(
        stall,
        endpoint -> {
          try (var factory = AwsClientFactory.fromEnvironment();
              var s3 =
                  factory.client(S3Client.builder().endpointOverride(endpoint), clock, LIMITS)) {
            s3.getObjectAsBytes(request -> request.bucket("slices").key("one"));
          }
        });
  }

  private static void assertEnds(Stall stall, Consumer<URI> call) throws IOException {
    try (var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
      server.setSoTimeout(60_000);
      var endpoint = URI.create(stall.scheme + "://127.0.0.1:" + server.getLocalPort());
      var result =
          CompletableFuture.runAsync(() -> call.accept(endpoint), Thread::startVirtualThread);
      try (Socket connection = server.accept()) {
        connection.getOutputStream().write(stall.response.getBytes(UTF_8));

        assertThat(result)
            .failsWithin(Duration.ofSeconds(20))
            .withThrowableOfType(ExecutionException.class)
            .withCauseInstanceOf(SdkClientException.class);
      }
    }
  }
}
