package io.delayline.adapter.aws.s3;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsCallMetrics;
import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.feature.tier.ObjectStore;
import io.delayline.model.ObjectRange;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.MeterNames;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.ByteArrayInputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.utils.Md5Utils;

/** Writes and reads the objects of the S3 tier. Thread-safe. */
public final class S3ObjectStore implements ObjectStore, AutoCloseable {
  /** Exceeds the concurrency of parking, slice reads and large records together. */
  private static final int MAX_CONNECTIONS = 160;

  /** A call's timeout grows with its size, at 2 MB/s. */
  private static final int BYTES_PER_MILLI = 2_000;

  private final S3Client s3;
  private final AwsCallMetrics metrics;
  private final Runnable closeCredentials;

  S3ObjectStore(S3Client s3, MeterRegistry registry, Runnable closeCredentials) {
    this.s3 = s3;
    this.metrics = new AwsCallMetrics(registry, MeterNames.S3_CALLS, MeterNames.S3_FAILURES);
    this.closeCredentials = closeCredentials;
  }

  /**
   * Creates the client without calling S3.
   *
   * @throws io.delayline.runtime.ConfigurationException if the region or the credentials are
   *     missing
   */
  public static S3ObjectStore create(ClockSkewMonitor clock, MeterRegistry registry) {
    AwsClientFactory factory = AwsClientFactory.fromEnvironment();
    var limits = AwsClientLimits.withDefaultTimeouts(MAX_CONNECTIONS);
    return new S3ObjectStore(
        factory.client(clientBuilder(), clock, limits), registry, factory::close);
  }

  public static S3ClientBuilder clientBuilder() {
    return S3Client.builder()
        .forcePathStyle(customEndpoint().isPresent()) // an emulator has no DNS name for each bucket
        // Content-MD5 protects writes and the slice checksum protects reads, on any
        // implementation of S3.
        .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
        .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED);
  }

  /** The endpoint that replaces AWS's. */
  public static Optional<String> customEndpoint() {
    return AwsClientFactory.customEndpoint("S3");
  }

  @Override
  public void put(String bucket, String key, byte[] bytes, CallPurpose purpose) {
    AwsAction action = S3Action.PUT.withPurpose(purpose);
    metrics.called(action);
    try {
      s3.putObject(
          request ->
              request
                  .bucket(bucket)
                  .key(key)
                  .contentMD5(Md5Utils.md5AsBase64(bytes))
                  .overrideConfiguration(timeout(bytes.length)),
          RequestBody.fromContentProvider(
              () -> new ByteArrayInputStream(bytes), bytes.length, "application/octet-stream"));
      metrics.count(MeterNames.S3_BYTES, action, bytes.length);
    } catch (RuntimeException e) {
      throw unavailable(action, bucket, e);
    }
  }

  @Override
  public Optional<byte[]> read(ObjectRange range, CallPurpose purpose) {
    AwsAction action = S3Action.GET.withPurpose(purpose);
    metrics.called(action);
    try {
      byte[] bytes = get(range);
      metrics.count(MeterNames.S3_BYTES, action, bytes.length);
      return Optional.of(bytes);
    } catch (RuntimeException e) {
      if (AwsErrorClassifier.hasCode(e, Set.of("NoSuchKey"))) {
        return Optional.empty();
      }
      if (AwsErrorClassifier.hasCode(
          e, Set.of("InvalidRange"))) { // the object ends before the range
        return Optional.of(new byte[0]);
      }
      throw unavailable(action, range.bucket(), e);
    }
  }

  /** A truncated response, or a proxy's own page, must not be mistaken for a corrupt object. */
  private byte[] get(ObjectRange range) {
    var response =
        s3.getObjectAsBytes(request ->
            request
                .bucket(range.bucket())
                .key(range.key())
                .range("bytes=" + range.offset() + "-" + (range.length() - 1L + range.offset()))
                .overrideConfiguration(timeout(range.length())));
    byte[] bytes = response.asByteArrayUnsafe();
    String received = "bytes " + range.offset() + "-" + (bytes.length - 1L + range.offset()) + "/";
    if (!String.valueOf(response.response().contentRange()).startsWith(received)) {
      throw new IllegalStateException("the response does not match its Content-Range header");
    }
    return bytes;
  }

  private static AwsRequestOverrideConfiguration timeout(int bytes) {
    Duration timeout = AwsClientLimits.CALL_TIMEOUT.plusMillis(bytes / BYTES_PER_MILLI);
    return AwsRequestOverrideConfiguration.builder()
        .apiCallAttemptTimeout(timeout)
        .apiCallTimeout(timeout.plus(AwsClientLimits.MARGIN))
        .build();
  }

  private ServiceUnavailableException unavailable(
      AwsAction action, String bucket, RuntimeException cause) {
    metrics.failed(action, cause);
    return new ServiceUnavailableException(
        "The bucket '%s' is unavailable: %s: %s"
            .formatted(bucket, action.call(), AwsErrorClassifier.describe(cause)),
        cause);
  }

  /** Returns a validator that uses this client. */
  public BucketValidator validator(String bucket) {
    String region = s3.serviceClientConfiguration().region().id();
    return new BucketValidator(
        s3,
        bucket,
        new AwsResourceProbe(
            metrics,
            "bucket '" + bucket + "'",
            region,
            Set.of("NoSuchBucket", "PermanentRedirect")));
  }

  @Override
  public void close() {
    s3.close();
    closeCredentials.run();
  }
}
