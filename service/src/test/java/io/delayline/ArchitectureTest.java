package io.delayline;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.lang.reflect.AccessibleObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Enforces the package layers, keeps SDK types inside their adapters and keeps the core runnable in
 * simulated time. A package or class name that matches nothing fails the rule that uses it.
 */
class ArchitectureTest {
  private static final String ROOT = "io.delayline";

  private static final JavaClasses SERVICE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_JARS)
          .importPackages(ROOT);

  /** Top layer first. A package may use its own layer, without cycles, and the layers below. */
  private static final List<List<String>> LAYERS =
      List.of(
          List.of("Main"),
          List.of("app"),
          List.of("config", "telemetry", "adapter", "cli"),
          List.of("health", "resilience"),
          List.of("feature.installation", "feature.requests.intake"),
          List.of("feature.requests.progress"),
          List.of("feature.requests.series"),
          List.of("feature.requests.headers"),
          List.of("feature.requests.index"),
          List.of("feature.requests.decide"),
          List.of("feature.requests.log"),
          List.of("feature.requests.check"),
          List.of("feature.requests.watermark"),
          List.of("feature.requests.marker"),
          List.of("feature"),
          List.of("relay.intake"),
          List.of("relay.promote"),
          List.of("relay.drain"),
          List.of("relay.headers"),
          List.of("relay.park"),
          List.of("relay.delivery"),
          List.of("relay.queue", "relay.payload", "relay.checkpoint"),
          List.of("relay"),
          List.of("order"),
          List.of("codec"),
          List.of("model", "runtime"),
          List.of("cron", "text"));

  /** The packages of Kafka's Javadoc that the service uses, without their subpackages. */
  private static final String[] KAFKA_PUBLIC_API =
      Stream.of(
              "clients.admin",
              "clients.consumer",
              "clients.producer",
              "common",
              "common.acl",
              "common.config",
              "common.errors",
              "common.header",
              "common.metrics",
              "common.serialization")
          .map(name -> "org.apache.kafka." + name)
          .toArray(String[]::new);

  private static final Class<?>[] BLOCKING_TYPES = {
    BlockingQueue.class,
    Condition.class,
    CountDownLatch.class,
    CyclicBarrier.class,
    Exchanger.class,
    ExecutorService.class,
    Future.class,
    LockSupport.class,
    Phaser.class,
    Semaphore.class,
    TimeUnit.class
  };

  /** Reads the sources, so that it also finds an inlined constant or a link in a comment. */
  @Test
  void relayDependsOnNoFeature() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/main/java/io/delayline/relay"))) {
      assertThat(files.filter(file -> Files.isRegularFile(file)))
          .isNotEmpty()
          .allSatisfy(file -> assertThat(file).content().doesNotContain(ROOT + ".feature"));
    }
  }

  @Test
  void factoriesOfTheStagesNameNoFeature() {
    noClasses()
        .that(
            inClasses(
                "app.ReplicaFactory",
                "app.Features",
                "app.IntakeFactory",
                "app.StorageFactory",
                "app.PromotionFactory",
                "app.DrainFactory",
                "app.DeliveryFactory"))
        .should()
        .dependOnClassesThat(inPackages("feature").or(inClasses("app.AllFeatures")))
        .check(SERVICE);
  }

  /** State belongs to a stage or a feature. The exceptions are about the process itself. */
  @Test
  void appKeepsNoState() {
    fields()
        .that()
        .areDeclaredInClassesThat(
            inPackages("app")
                .and(DescribedPredicate.not(inClasses("app.RelayCli", "app.ReplicaTelemetry"))))
        .should()
        .beFinal()
        .andShould()
        .notHaveRawType(resideInAnyPackage("java.util.concurrent.atomic"))
        .check(SERVICE);
  }

  @Test
  void packagesDoNotDependOnHigherLayers() {
    assertThat(
            SERVICE.stream()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> use.getTargetClass().getPackageName().startsWith(ROOT))
                .filter(use -> layerOf(use.getTargetClass()) < layerOf(use.getOriginClass())))
        .isEmpty();
  }

  @Test
  void everyClassBelongsToALayer() {
    assertThat(SERVICE).allMatch(type -> layerOf(type) >= 0);
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching(ROOT + ".(**)").should().beFreeOfCycles().check(SERVICE);
  }

  /** Code that only the tools need belongs to their module. These classes have no other home. */
  @Test
  void mainReachesEveryClassThatIsNotShared() throws IOException {
    assertThat(unreachedFromMain())
        .containsExactlyInAnyOrder(
            // These give ops access to the table, so that the item mappers stay package-private.
            "adapter/aws/dynamodb/RawItemParser",
            "adapter/aws/dynamodb/RawTable",
            "adapter/aws/dynamodb/ScannedItem",
            // The same for the calls with which a command tests permissions.
            "adapter/aws/dynamodb/DynamoPermissionChecker",
            "adapter/aws/sqs/SqsPermissionChecker",
            // Both ops and localstack use these, and neither depends on the other.
            "cli/PrometheusSamples",
            "cli/RelayHttpClient",
            // The integration tests check these against a broker and a table, without ops.
            "adapter/kafka/OperatorClients",
            "adapter/kafka/internals/RecordBatchSize");
  }

  /** Reads the class files, because ArchUnit does not see the use of an inlined constant. */
  private static Set<String> unreachedFromMain() throws IOException {
    Pattern className = Pattern.compile("io/delayline/([\\w/]+)");
    Map<String, List<String>> uses = new HashMap<>();
    for (JavaClass type : SERVICE) {
      String bytes = Files.readString(Path.of(type.getSource().orElseThrow().getUri()), ISO_8859_1);
      String topLevel = type.getName().substring(ROOT.length() + 1).split("\\$", -1)[0];
      uses.computeIfAbsent(topLevel.replace('.', '/'), _ -> new ArrayList<>())
          .addAll(className.matcher(bytes).results().map(match -> match.group(1)).toList());
    }
    var reached = new ArrayDeque<>(List.of("Main"));
    while (!reached.isEmpty()) {
      Optional.ofNullable(uses.remove(reached.pop())).ifPresent(reached::addAll);
    }
    uses.keySet().removeIf(name -> name.endsWith("package-info"));
    return uses.keySet();
  }

  /** The empty package name matches primitive types and their arrays. */
  @Test
  void modelDependsOnlyOnTheJdk() {
    classes()
        .that(inPackages("model", "cron", "text"))
        .should()
        .onlyDependOnClassesThat(
            inPackages("model", "cron", "text")
                .or(resideInAnyPackage("java..", "org.jspecify..", "")))
        .check(SERVICE);
  }

  @Test
  void runtimeDoesNotDependOnTheModel() {
    noClasses()
        .that(inPackages("runtime"))
        .should()
        .dependOnClassesThat(inPackages("model"))
        .check(SERVICE);
  }

  @Test
  void onlyTheKafkaAdapterUsesKafkaTypes() {
    DescribedPredicate<JavaClass> kafka = resideInAnyPackage("org.apache.kafka..");
    assertUsedOnlyBy(
        kafka.and(DescribedPredicate.not(assignableTo(Exception.class))),
        inPackages("adapter.kafka"));
    // The tools' shared error handler maps Kafka exceptions to messages.
    assertUsedOnlyBy(kafka, inPackages("adapter.kafka"));
  }

  /** A kafka-clients upgrade can break such code, so it stays in one place. */
  @Test
  void onlyOnePackageUsesKafkaInternals() {
    DescribedPredicate<JavaClass> internals = inPackages("adapter.kafka.internals");
    assertUsedOnlyBy(
        resideInAnyPackage("org.apache.kafka..")
            .and(DescribedPredicate.not(resideInAnyPackage(KAFKA_PUBLIC_API))),
        internals);
    assertUsedOnlyBy(
        assignableTo(AccessibleObject.class),
        internals.or(DescribedPredicate.not(inPackages("adapter.kafka"))));
    assertUsedOnlyBy(internals, inPackages("adapter.kafka"));
  }

  @Test
  void onlyTheAwsAdaptersUseSdkTypes() {
    assertUsedOnlyBy(resideInAnyPackage("software.amazon.."), inPackages("adapter.aws"));
  }

  /** A client built elsewhere would have its own region, endpoint and retry settings. */
  @Test
  void onlyAwsClientFactoryBuildsAwsClients() {
    DescribedPredicate<JavaAccess<?>> buildsClient =
        target(nameMatching("build|create"))
            .and(target(owner(nameMatching("software\\..*\\.services\\..*Client(Builder)?"))));
    noClasses().should().callMethodWhere(buildsClient).check(SERVICE);
  }

  @Test
  void onlyTheApplicationUsesAdaptersTelemetryAndConfiguration() {
    for (String name :
        List.of(
            "adapter.kafka",
            "adapter.aws",
            "adapter.aws.sqs",
            "adapter.aws.s3",
            "adapter.aws.dynamodb",
            "adapter.aws.cloudwatch",
            "telemetry",
            "config")) {
      assertUsedOnlyBy(inPackages(name), inPackages(name, "app").or(inClasses("Main")));
    }
  }

  /** The simulation controls time only if a replica blocks nowhere but in a Sleeper or a port. */
  @Test
  void simulatedCodeBlocksOnlyInSleepersAndPorts() {
    noClasses()
        .that(simulatedCode())
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(BLOCKING_TYPES)
        .orShould()
        .accessTargetWhere(method(Thread.class, "sleep|join"))
        .orShould()
        .callMethod(Object.class, "wait")
        .orShould()
        .callMethod(Object.class, "wait", long.class)
        .orShould()
        .accessTargetWhere(method(CompletionStage.class, "get|join|.*Async|.*Timeout|.*Executor"))
        .check(SERVICE);
  }

  /** Lists the exemptions, so that new packages and classes are covered by default. */
  private static DescribedPredicate<JavaClass> simulatedCode() {
    return DescribedPredicate.not(
        inPackages("adapter", "telemetry")
            .or(
                inClasses(
                    "app.ShutdownHook",
                    "feature.warmup.WarmUpQueue",
                    "app.ReplicaRunner",
                    "cli.RelayHttpClient",
                    "runtime.SystemHost",
                    "runtime.Sleeper",
                    "runtime.ReplicaLifecycle")));
  }

  private static DescribedPredicate<JavaAccess<?>> method(Class<?> type, String namePattern) {
    return target(nameMatching(namePattern)).and(target(owner(assignableTo(type))));
  }

  private static void assertUsedOnlyBy(
      DescribedPredicate<JavaClass> used, DescribedPredicate<JavaClass> users) {
    noClasses()
        .that(DescribedPredicate.not(users))
        .should()
        .dependOnClassesThat(used)
        .check(SERVICE);
  }

  /** Returns the index of the first layer that lists the package or a parent of it, or else -1. */
  private static int layerOf(JavaClass type) {
    String packageName = type.getPackageName();
    String name =
        (packageName.equals(ROOT) ? "Main" : packageName.substring(ROOT.length() + 1)) + ".";
    return IntStream.range(0, LAYERS.size())
        .filter(i -> LAYERS.get(i).stream().anyMatch(listed -> name.startsWith(listed + ".")))
        .findFirst()
        .orElse(-1);
  }

  /** Includes subpackages. */
  private static DescribedPredicate<JavaClass> inPackages(String... names) {
    assertThat(names).allMatch(name -> SERVICE.containPackage(ROOT + "." + name), "package exists");
    return resideInAnyPackage(
        Stream.of(names).map(name -> ROOT + "." + name + "..").toArray(String[]::new));
  }

  /** Includes nested classes. */
  private static DescribedPredicate<JavaClass> inClasses(String... names) {
    return belongToAnyOf(
        Stream.of(names)
            .map(name -> SERVICE.get(ROOT + "." + name).reflect())
            .toArray(Class<?>[]::new));
  }
}
