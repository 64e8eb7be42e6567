package io.delayline.adapter.aws.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.adapter.aws.AwsResourceProbe.TrialCall;
import io.delayline.feature.tier.RetentionClass;
import io.delayline.model.PrintableText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ExpirationStatus;
import software.amazon.awssdk.services.s3.model.LifecycleRule;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.PutObjectResponse;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.TransitionStorageClass;
import software.amazon.awssdk.utils.Md5Utils;

/** Checks the permissions and lifecycle rules of the S3 tier's bucket. */
public record BucketValidator(S3Client s3, String bucket, AwsResourceProbe probe) {
  /** S3 has no dry run, so the check writes this object. It expires like any other. */
  private static final String TRIAL_KEY = RetentionClass.ALL.getFirst().prefix() + "check";

  private static final String TRIAL_CONTENT = "check";

  /** Emulators do not implement lifecycle rules. */
  private static final Set<String> NO_RULES =
      Set.of("NoSuchLifecycleConfiguration", "NotImplemented");

  private static final Set<TransitionStorageClass> ARCHIVES =
      Set.of(TransitionStorageClass.GLACIER, TransitionStorageClass.DEEP_ARCHIVE);

  /**
   * Returns one message for each call that is refused, or one for a missing bucket. Without
   * s3:ListBucket, S3 reports a missing object as denied.
   */
  public List<String> missingPermissions() {
    List<String> listing = refusals(new TrialCall(S3Action.LIST, this::list));
    List<String> writing = refusals(new TrialCall(S3Action.PUT, this::write));
    Set<String> ifUnwritten = writing.isEmpty() ? Set.of() : Set.of("NoSuchKey");
    List<String> reading = refusals(new TrialCall(S3Action.GET, ifUnwritten, this::readBack));
    return Stream.of(listing, writing, reading).flatMap(List::stream).distinct().toList();
  }

  private List<String> refusals(TrialCall trial) {
    return probe.missingPermissions(List.of(trial));
  }

  private ListObjectsV2Response list() {
    return s3.listObjectsV2(request -> request.bucket(bucket).maxKeys(1));
  }

  /** Sends Content-MD5 as the relay does. A bucket with Object Lock requires it. */
  private PutObjectResponse write() {
    byte[] bytes = TRIAL_CONTENT.getBytes(UTF_8);
    return s3.putObject(
        request -> request.bucket(bucket).key(TRIAL_KEY).contentMD5(Md5Utils.md5AsBase64(bytes)),
        RequestBody.fromBytes(bytes));
  }

  private byte[] readBack() {
    byte[] bytes =
        s3.getObjectAsBytes(request -> request.bucket(bucket).key(TRIAL_KEY)).asByteArray();
    if (!Arrays.equals(bytes, TRIAL_CONTENT.getBytes(UTF_8))) {
      throw new IllegalStateException(
          "The object %s does not read back as it was written. Check the S3 endpoint, and any proxy on the way."
              .formatted(TRIAL_KEY));
    }
    return bytes;
  }

  /** Reports rules that would lose records as problems, and missing rules as a warning. */
  public void checkLifecycle(Consumer<String> problems, Consumer<String> warnings) {
    List<LifecycleRule> rules = probe.call(S3Action.GET_LIFECYCLE, this::enabledRules);
    List<String> neverExpiring = new ArrayList<>();
    for (RetentionClass retention : RetentionClass.ALL) {
      List<LifecycleRule> matching =
          rules.stream().filter(rule -> appliesTo(rule, retention.prefix())).toList();
      matching.stream()
          .filter(rule -> removesEarly(rule, retention))
          .forEach(rule ->
              problems.accept(
                  "The lifecycle rule %s of bucket '%s' expires or archives objects under %s that the relay still needs. Keep them readable for %d days."
                      .formatted(
                          PrintableText.quoted(String.valueOf(rule.id())),
                          bucket,
                          retention.prefix(),
                          retention.days())));
      if (matching.stream()
          .noneMatch(rule -> rule.expiration() != null && rule.expiration().days() != null)) {
        neverExpiring.add(retention.prefix());
      }
    }
    if (!neverExpiring.isEmpty()) {
      warnings.accept(
          "The bucket '%s' keeps objects under %s forever. Add a lifecycle rule for each prefix that expires them after the days in its name."
              .formatted(bucket, String.join(", ", neverExpiring)));
    }
  }

  private List<LifecycleRule> enabledRules() {
    try {
      return s3.getBucketLifecycleConfiguration(request -> request.bucket(bucket)).rules().stream()
          .filter(rule -> rule.status() == ExpirationStatus.ENABLED)
          .toList();
    } catch (S3Exception e) {
      if (AwsErrorClassifier.hasCode(e, NO_RULES)) {
        return List.of();
      }
      throw e;
    }
  }

  /** The relay's objects have no tags, and can have any size. */
  @SuppressWarnings("deprecation") // S3 still returns the top-level prefix of older rules
  private static boolean appliesTo(LifecycleRule rule, String keyPrefix) {
    var filter = rule.filter();
    var and = filter == null ? null : filter.and();
    if ((filter != null && filter.tag() != null) || (and != null && !and.tags().isEmpty())) {
      return false;
    }
    String simplePrefix = filter == null ? rule.prefix() : filter.prefix();
    String prefix = and == null ? simplePrefix : and.prefix();
    return prefix == null || keyPrefix.startsWith(prefix) || prefix.startsWith(keyPrefix);
  }

  private static boolean removesEarly(LifecycleRule rule, RetentionClass retention) {
    var expiration = rule.expiration();
    boolean expires =
        expiration != null
            && (expiration.date() != null
                || (expiration.days() != null && expiration.days() < retention.days()));
    return expires
        || rule.transitions().stream()
            .anyMatch(move ->
                ARCHIVES.contains(move.storageClass())
                    && (move.days() == null || move.days() < retention.days()));
  }
}
