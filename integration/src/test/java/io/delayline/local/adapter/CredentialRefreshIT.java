package io.delayline.local.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.local.SdkSettings;
import io.delayline.model.SendOutcome;
import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** Tests the refresh of temporary credentials, which an ECS task fetches over HTTP. */
@ResourceLock(Resources.SYSTEM_PROPERTIES)
class CredentialRefreshIT {
  /** The SDK always starts a refresh within two minutes of expiry. */
  private static final Duration NEAR_EXPIRY = Duration.ofSeconds(110);

  private final FaultyAwsServer aws = new FaultyAwsServer();
  private final FakeCredentialsEndpoint credentials = new FakeCredentialsEndpoint();
  private final SdkSettings settings = SdkSettings.credentials(credentials.endpoint());

  @AfterEach
  void close() {
    settings.close();
    credentials.close();
    aws.close();
  }

  @Test
  void fetchesCredentialsOncePerClient() {
    credentials.serve("FIRST", Duration.ofHours(6));
    try (AwsAdapterCalls calls = new AwsAdapterCalls(aws.endpoint())) {
      int fetched = credentials.requests();
      for (int i = 0; i < 20; i++) {
        assertThat(calls.send().invocation().get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
      }
      assertThat(aws.signature()).contains("Credential=FIRST/");
      assertThat(credentials.requests()).isEqualTo(fetched).isEqualTo(2);
    }
  }

  /** The refresh starts early, while the old credentials are still valid. */
  @Test
  void usesOldCredentialsWhileTheRefreshHangs() {
    credentials.serve("FIRST", NEAR_EXPIRY);
    try (AwsAdapterCalls calls = new AwsAdapterCalls(aws.endpoint())) {
      credentials.hang();
      int asked = credentials.requests();
      for (int i = 0; i < 20; i++) {
        assertThat(calls.send().invocation().get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
        assertThat(calls.put().invocation().get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
      }
      assertThat(aws.signature()).contains("Credential=FIRST/");
      assertThat(credentials.requests() - asked).as("refresh requests").isLessThan(40);

      credentials.serve("SECOND", Duration.ofHours(6));
      awaitSignedWith("SECOND", calls);
    }
  }

  /** AWS may still accept them. Otherwise the call fails and is retried. */
  @Test
  void usesExpiredCredentialsUntilARefreshSucceeds() {
    credentials.serve("FIRST", Duration.ofSeconds(-5));
    try (AwsAdapterCalls calls = new AwsAdapterCalls(aws.endpoint())) {
      credentials.refuse();
      assertThat(calls.send().invocation().get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
      assertThat(aws.signature()).contains("Credential=FIRST/");
      credentials.serve("SECOND", Duration.ofHours(6));
      awaitSignedWith("SECOND", calls);
    }
  }

  private void awaitSignedWith(String key, AwsAdapterCalls calls) {
    Awaitility.await()
        .untilAsserted(() -> {
          assertThat(calls.send().invocation().get()).isEqualTo(SendOutcome.ACKNOWLEDGED);
          assertThat(aws.signature()).contains("Credential=" + key + "/");
        });
  }
}
