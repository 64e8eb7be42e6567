package io.delayline.adapter.aws.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.delayline.model.ServiceUnavailableException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** Runs the trial calls with the real SDK client against canned responses on loopback. */
class BucketValidatorTest {
  private record Response(int status, String body) {
    static Response error(int status, String code) {
      return new Response(
          status, "<Error><Code>" + code + "</Code><Message>canned</Message></Error>");
    }
  }

  private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
  private volatile Response toWrite = new Response(200, "");
  private volatile Response toRead = new Response(200, "check");

  BucketValidatorTest() throws IOException {
    server.createContext("/", this::respond);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void passesABucketThatRequiresAChecksumAsObjectLockDoes() {
    assertThat(problems()).isEmpty();
  }

  @Test
  void reportsADisabledKeyAndNotTheObjectThatIsThereforeMissing() {
    toWrite = Response.error(400, "KMS.DisabledException");
    toRead = Response.error(404, "NoSuchKey");

    assertThat(problems())
        .singleElement()
        .asString()
        .contains("refuses s3:PutObject", "KMS.DisabledException: canned", "Enable its KMS key");
  }

  @Test
  void reportsARefusalWithoutABodyAlthoughAnEarlierCheckHasWrittenTheObject() {
    toWrite = new Response(403, "");

    assertThat(problems()).singleElement().asString().contains("s3:PutObject", "status 403");
  }

  @Test
  void reportsAWriteThatWasNotStored() {
    toRead = Response.error(404, "NoSuchKey");

    assertThat(problems()).singleElement().asString().contains("s3:GetObject", "NoSuchKey");
  }

  @Test
  void doesNotTakeAProxysPageForTheObject() {
    toRead = new Response(200, "<html>Please log in</html>");

    assertThatThrownBy(this::problems)
        .isInstanceOf(ServiceUnavailableException.class)
        .hasMessageContaining("does not read back as it was written");
  }

  private List<String> problems() {
    S3Client client =
        S3ObjectStore.clientBuilder()
            .region(Region.US_EAST_1)
            .forcePathStyle(true)
            .endpointOverride(URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
            .credentialsProvider(
                StaticCredentialsProvider.create(AwsBasicCredentials.create("test", "test")))
            .overrideConfiguration(
                override -> override.retryStrategy(AwsRetryStrategy.doNotRetry()))
            .build();
    try (var store = new S3ObjectStore(client, new SimpleMeterRegistry(), () -> {})) {
      return store.validator("bucket").missingPermissions();
    }
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      Response response = responseTo(exchange);
      byte[] body = response.body().getBytes(UTF_8);
      exchange.getResponseHeaders().add("Connection", "close");
      exchange.sendResponseHeaders(response.status(), body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private Response responseTo(HttpExchange exchange) {
    if (exchange.getRequestMethod().equals("PUT")) {
      boolean hasChecksum = exchange.getRequestHeaders().containsKey("Content-MD5");
      return hasChecksum ? toWrite : Response.error(400, "InvalidRequest");
    }
    boolean isListing = exchange.getRequestURI().getQuery() != null;
    return isListing ? new Response(200, "<ListBucketResult/>") : toRead;
  }
}
