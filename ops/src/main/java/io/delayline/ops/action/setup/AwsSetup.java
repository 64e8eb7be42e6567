package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.AwsClientFactory;
import io.delayline.adapter.aws.AwsClientLimits;
import io.delayline.adapter.aws.AwsErrorClassifier;
import io.delayline.adapter.aws.s3.S3ObjectStore;
import io.delayline.config.Config;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.setup.QueueCreator.Role;
import io.delayline.ops.action.setup.ResourceCreator.Feature;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.sqs.SqsClient;

/**
 * Creates the missing queues, table and bucket that the settings name. It never changes a resource
 * that already exists, and it continues after a failure, so that one run names the problems of all
 * resources.
 */
public final class AwsSetup {
  /** LocalStack starts a service on its first call, which can take many seconds. */
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(60);

  /** The error codes of an emulator that lacks an operation. */
  private static final Set<String> UNSUPPORTED =
      Set.of("UnknownOperationException", "NotImplemented");

  private final BiFunction<String, Role, QueueTemplate> queues;
  private final Consumer<String> output;
  private final List<String> problems = new ArrayList<>();

  private AwsSetup(Consumer<String> output) {
    this((_, role) -> new QueueTemplate(role.attributes(), List.of()), output);
  }

  private AwsSetup(BiFunction<String, Role, QueueTemplate> queues, Consumer<String> output) {
    this.queues = queues;
    this.output = output;
  }

  /**
   * Passes a line for each resource and each warning to {@code output}.
   *
   * @throws ConfigurationException with one line for each problem
   */
  public static void run(Config config, Consumer<String> output) {
    new AwsSetup(output).createAll(config);
  }

  /**
   * Like {@link #run}, but a queue gets the attributes that it had before it was deleted.
   *
   * @param journals those of the table and its copy, as far as they exist
   */
  public static void restore(Config config, List<JournalStore> journals, Consumer<String> output) {
    new AwsSetup((queue, role) -> QueueTemplate.ofDeleted(queue, role, journals), output)
        .createAll(config);
  }

  private void createAll(Config config) {
    forEachResource(config, this::createIfMissing);
    if (!problems.isEmpty()) {
      throw new ConfigurationException(String.join("\n", problems.stream().distinct().toList()));
    }
  }

  /** Returns the kind and name of each missing resource, such as {@code table delayline}. */
  public static List<String> missing(Config config) {
    List<String> labels = new ArrayList<>();
    new AwsSetup(_ -> {})
        .forEachResource(
            config,
            resource -> {
              if (!resource.exists()) {
                labels.add(resource.label());
              }
            });
    return labels;
  }

  private void forEachResource(Config config, Consumer<ResourceCreator> action) {
    var clock = config.newSkewMonitor();
    var limits = new AwsClientLimits(1, CALL_TIMEOUT);
    try (AwsClientFactory clients = AwsClientFactory.fromEnvironment();
        SqsClient sqs = clients.client(SqsClient.builder(), clock, limits);
        DynamoDbClient dynamo = clients.client(DynamoDbClient.builder(), clock, limits);
        S3Client s3 = clients.client(S3ObjectStore.clientBuilder(), clock, limits)) {
      List<ResourceCreator> resources = new ArrayList<>();
      resources.add(
          new QueueCreator(
              sqs, clock, config.shortDelay().delayQueue(), Role.DELAY, queues, output));
      config
          .burst()
          .queue()
          .ifPresent(queue ->
              resources.add(new QueueCreator(sqs, clock, queue, Role.BURST, queues, output)));
      resources.add(
          new QueueCreator(sqs, clock, config.parking().tickQueue(), Role.TICKS, queues, output));
      resources.add(new TableCreator(dynamo, clock, config.parking().table()));
      config.tier().bucket().ifPresent(name -> resources.add(new BucketCreator(s3, clock, name)));
      resources.forEach(action);
    }
  }

  private void createIfMissing(ResourceCreator resource) {
    try {
      if (resource.exists()) {
        output.accept(resource.label() + ": already exists, left as it is");
        resource.validate().forEach(warning -> output.accept("warning  " + warning));
      } else {
        resource.create();
        output.accept(resource.label() + ": created");
        resource.features().forEach(feature -> enable(resource, feature));
      }
    } catch (ConfigurationException | ServiceUnavailableException e) {
      problems.add(String.valueOf(e.getMessage()));
    }
  }

  private void enable(ResourceCreator resource, Feature feature) {
    try {
      feature.enable().run();
    } catch (ConfigurationException | ServiceUnavailableException e) {
      String lack = "The %s has no %s".formatted(resource.label(), feature.name());
      if (e.getCause() instanceof RuntimeException cause
          && AwsErrorClassifier.hasCode(cause, UNSUPPORTED)) {
        output.accept("warning  " + lack + ", because the endpoint does not support that.");
      } else {
        problems.add(String.valueOf(e.getMessage()));
        problems.add(
            "%s. Setup never changes an existing resource, so fix the error above and then %s"
                .formatted(lack, feature.manualFix()));
      }
    }
  }
}
