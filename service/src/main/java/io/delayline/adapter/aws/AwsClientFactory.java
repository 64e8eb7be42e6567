package io.delayline.adapter.aws;

import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicBoolean;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.client.builder.SdkSyncClientBuilder;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.AwsProfileRegionProvider;
import software.amazon.awssdk.regions.providers.AwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;
import software.amazon.awssdk.regions.providers.SystemSettingsRegionProvider;

/**
 * Builds all AWS clients. Endpoint, region and credentials come from the SDK's default sources,
 * such as {@code AWS_ENDPOINT_URL} and {@code AWS_REGION}.
 *
 * <p>SDK retries are disabled: a send must not be retried with a stale delay, and other calls are
 * retried by {@code CallRetrier} and the stages' loops.
 */
public final class AwsClientFactory implements AutoCloseable {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);

  /** Shorter than the 60-second idle timeout of servers and load balancers. */
  private static final Duration MAX_IDLE = Duration.ofSeconds(30);

  /** Bounded, so that a changed DNS entry is noticed. */
  private static final Duration CONNECTION_TTL = Duration.ofMinutes(5);

  /** As many as the SDK gives one client, so that a slow abort delays no other timeout. */
  private static final int TIMEOUT_THREADS = 5;

  /** Enforces the timeouts of all clients. */
  private static final ScheduledExecutorService TIMEOUTS = newTimeoutScheduler();

  private static final AtomicBoolean WARNED = new AtomicBoolean();

  private final Region region;
  private final AwsCredentialsProvider credentials;

  private AwsClientFactory(Region region, AwsCredentialsProvider credentials) {
    this.region = region;
    this.credentials = credentials;
  }

  /**
   * Resolves the region and the credentials.
   *
   * @throws ConfigurationException if either is missing
   */
  public static AwsClientFactory fromEnvironment() {
    return new AwsClientFactory(
        findRegion(), CredentialSource.findProvider(AwsClientFactory::warn));
  }

  /**
   * Prints a warning at most once for all clients. Prints to standard error rather than the log,
   * because commands write their log to a file.
   */
  private static void warn(String warning) {
    if (!WARNED.getAndSet(true)) {
      System.err.println("warning  " + warning);
    }
  }

  /** The SDK's own scheduler keeps cancelled timeouts, and so wakes up twice for every call. */
  private static ScheduledExecutorService newTimeoutScheduler() {
    var scheduler =
        new ScheduledThreadPoolExecutor(
            TIMEOUT_THREADS, Thread.ofPlatform().daemon().name("aws-timeouts-", 0).factory());
    scheduler.setRemoveOnCancelPolicy(true);
    return scheduler;
  }

  /** Whether a variable, a property or the profile names the region. Makes no call. */
  public static boolean hasConfiguredRegion() {
    try {
      var chain =
          new AwsRegionProviderChain(
              new SystemSettingsRegionProvider(), new AwsProfileRegionProvider());
      return chain.getRegion() != null;
    } catch (SdkClientException _) {
      return false;
    }
  }

  private static Region findRegion() {
    try {
      return DefaultAwsRegionProviderChain.builder().build().getRegion();
    } catch (SdkClientException e) {
      throw new ConfigurationException("No AWS region is known: set AWS_REGION.", e);
    }
  }

  /** Builds a client with its own connection pool, which reports response dates to the monitor. */
  public <B extends AwsClientBuilder<B, C> & SdkSyncClientBuilder<B, C>, C> C client(
      B builder, ClockSkewMonitor skewMonitor, AwsClientLimits limits) {
    return builder
        .region(region)
        .credentialsProvider(credentials)
        .httpClientBuilder(
            Apache5HttpClient.builder()
                .maxConnections(limits.connections())
                .connectionTimeout(CONNECT_TIMEOUT)
                .connectionAcquisitionTimeout(CONNECT_TIMEOUT)
                // The attempt timeout ends a stalled call. A timer for each read would double the
                // context switches.
                .socketTimeout(Duration.ZERO)
                .connectionMaxIdleTime(MAX_IDLE)
                .connectionTimeToLive(CONNECTION_TTL))
        .overrideConfiguration(override ->
            override
                .retryStrategy(AwsRetryStrategy.doNotRetry())
                .scheduledExecutorService(TIMEOUTS)
                .apiCallAttemptTimeout(limits.attemptTimeout())
                .apiCallTimeout(limits.attemptTimeout().plus(AwsClientLimits.MARGIN))
                .addExecutionInterceptor(new ServerDateInterceptor(skewMonitor)))
        .build();
  }

  public String region() {
    return region.id();
  }

  @Override
  public void close() {
    CredentialSource.close(credentials);
  }

  /**
   * The endpoint that replaces AWS's, in the SDK's order of precedence.
   *
   * @param service as in the SDK's system properties, such as {@code Sqs}
   */
  public static Optional<String> customEndpoint(String service) {
    String variable = "AWS_ENDPOINT_URL_" + service.toUpperCase(Locale.ROOT);
    return Optional.ofNullable(
            System.getProperty("aws.endpointUrl" + service, System.getenv(variable)))
        .or(() ->
            Optional.ofNullable(
                System.getProperty("aws.endpointUrl", System.getenv("AWS_ENDPOINT_URL"))));
  }
}
