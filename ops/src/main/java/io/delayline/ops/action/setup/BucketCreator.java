package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.feature.tier.RetentionClass;
import io.delayline.runtime.ClockSkewMonitor;
import io.delayline.runtime.ConfigurationException;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketAlreadyOwnedByYouException;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.NoSuchBucketException;

/**
 * Creates the bucket of terraform/bucket.tf. S3 encrypts every new bucket and blocks public access
 * to it, so these two settings need no call and no permission.
 */
final class BucketCreator implements ResourceCreator {
  private final S3Client s3;
  private final ClockSkewMonitor clock;
  private final String bucket;
  private final Region region;
  private final SetupCaller caller;

  BucketCreator(S3Client s3, ClockSkewMonitor clock, String bucket) {
    this.s3 = s3;
    this.clock = clock;
    this.bucket = bucket;
    this.region = s3.serviceClientConfiguration().region();
    this.caller = new SetupCaller(label(), region.id());
  }

  @Override
  public String label() {
    return "bucket " + bucket;
  }

  /** Lists the bucket, because a failed HeadBucket has no error code. */
  @Override
  public boolean exists() {
    try {
      return caller.call(
          "s3:ListBucket",
          () -> {
            try {
              s3.listObjectsV2(request -> request.bucket(bucket).maxKeys(1));
              return true;
            } catch (NoSuchBucketException _) {
              return false;
            }
          });
    } catch (ConfigurationException e) {
      throw new ConfigurationException(
          e.getMessage() + " If another account owns this name, change DELAYLINE_S3_BUCKET.", e);
    }
  }

  @Override
  public void create() {
    caller.call(
        "s3:CreateBucket",
        () -> {
          try {
            return s3.createBucket(request -> request.bucket(bucket));
          } catch (BucketAlreadyOwnedByYouException createdByEarlierAttemptOrConcurrentSetup) {
            return bucket;
          }
        });
  }

  @Override
  public List<Feature> features() {
    String fix = "delete the bucket while it is still empty, and run the command again";
    List<Feature> features = new ArrayList<>();
    features.add(new Feature("lifecycle rules", this::putLifecycleRules, fix));
    // The policy would lock the replicas out of an endpoint without TLS.
    if (!S3ObjectStore.customEndpoint().orElse("").startsWith("http:")) {
      features.add(new Feature("policy that requires TLS", this::putTlsPolicy, fix));
    }
    return features;
  }

  @Override
  public List<String> validate() {
    List<String> problems = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    try (S3ObjectStore store = S3ObjectStore.create(clock, new SimpleMeterRegistry())) {
      store.validator(bucket).checkLifecycle(problems::add, warnings::add);
    }
    if (!problems.isEmpty()) {
      throw new ConfigurationException(String.join("\n", problems));
    }
    return warnings;
  }

  private void putLifecycleRules() {
    List<LifecycleRule> rules = RetentionClass.ALL.stream().map(BucketCreator::expiry).toList();
    caller.call(
        "s3:PutLifecycleConfiguration",
        () ->
            s3.putBucketLifecycleConfiguration(
                request -> request.bucket(bucket).lifecycleConfiguration(all -> all.rules(rules))));
  }

  private static LifecycleRule expiry(RetentionClass retention) {
    return LifecycleRule.builder()
        .id("expire-" + retention.days() + "d")
        .status(ExpirationStatus.ENABLED)
        .filter(filter -> filter.prefix(retention.prefix()))
        .expiration(expiration -> expiration.days(retention.days()))
        .build();
  }

  private void putTlsPolicy() {
    String arn = "arn:%s:s3:::%s".formatted(PartitionMetadata.of(region).id(), bucket);
    String policy =
        """
        {"Version": "2012-10-17", "Statement": [{"Sid": "RequireTls", "Effect": "Deny", "Principal": "*",
        "Resource": ["%1$s", "%1$s/*"], "Action": "s3:*", "Condition": {"Bool": {"aws:SecureTransport": "false"}}}]}
        """
            .formatted(arn);
    caller.call(
        "s3:PutBucketPolicy",
        () -> s3.putBucketPolicy(request -> request.bucket(bucket).policy(policy)));
  }
}
