package io.delayline.ops;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Holds the layers of docs/maintainer/ops-design.md. */
class ArchitectureTest {
  private static final String ROOT = "io.delayline.ops.";

  private static final JavaClasses OPS =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_JARS)
          .importPackages("io.delayline.ops");

  /** Each layer may use itself, and those before it. */
  private static final List<String> LAYERS =
      List.of("base", "source", "fact", "query", "action", "recovery", "wiring", "console", "cli");

  /** What opens a connection to Kafka, AWS or a replica. */
  private static final Pattern CLIENTS =
      Pattern.compile(
          "org\\.apache\\.kafka\\.clients\\.(admin|consumer)\\..*"
              + "|.*\\.(ClusterAdmin|KafkaClientFactory|OperatorClients|ConsumerGroupLag"
              + "|RelayHttpClient|DynamoClients|SqsClients|S3ObjectStore)");

  @Test
  void everyClassBelongsToALayer() {
    assertThat(OPS.stream().map(ArchitectureTest::layerOf).distinct())
        .containsExactlyInAnyOrderElementsOf(LAYERS);
  }

  @Test
  void aLayerUsesOnlyThoseBeforeIt() {
    assertThat(
            uses((from, to) ->
                to.getName().startsWith(ROOT)
                    && LAYERS.indexOf(layerOf(to)) > LAYERS.indexOf(layerOf(from))))
        .isEmpty();
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching(ROOT + "(**)").should().beFreeOfCycles().check(OPS);
  }

  /** What two queries need is a fact. The overview is a summary of other queries. */
  @Test
  void queriesDoNotUseEachOther() {
    assertThat(
            uses((from, to) ->
                isIn(from, "query")
                    && isIn(to, "query")
                    && !isIn(from, "query.overview")
                    && !from.getPackageName().equals(to.getPackageName())))
        .isEmpty();
  }

  @Test
  void onlyTheSourcesConnect() {
    assertThat(
            uses((from, to) ->
                CLIENTS.matcher(to.getName()).matches()
                    && !isIn(from, "source", "action.setup", "action.check")))
        .isEmpty();
  }

  @Test
  void onlyTheSourcesAndProducersUseKafkasClasses() {
    assertThat(
            uses((from, to) ->
                to.getName().startsWith("org.apache.kafka.")
                    && !isIn(from, "source", "action")
                    && !from.getName().equals(ROOT + "console.MessageApi")))
        .isEmpty();
  }

  /** The simulation runs these layers in its own time. */
  @Test
  void factsAndQueriesTakeTheTimeFromTheirCaller() {
    assertThat(
            OPS.stream()
                .filter(type -> isIn(type, "fact", "query"))
                .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
                .filter(call ->
                    call.getTarget()
                        .getFullName()
                        .matches("java\\.time\\.(Instant\\.now|InstantSource\\.system)\\(\\)"))
                .map(call -> call.getDescription()))
        .isEmpty();
  }

  private static List<String> uses(BiPredicate<JavaClass, JavaClass> isForbidden) {
    return OPS.stream()
        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
        .filter(use -> isForbidden.test(use.getOriginClass(), use.getTargetClass()))
        .map(ArchitectureTest::describe)
        .distinct()
        .sorted()
        .toList();
  }

  private static String describe(Dependency use) {
    return use.getOriginClass().getName().substring(ROOT.length())
        + " uses "
        + use.getTargetClass().getSimpleName();
  }

  private static boolean isIn(JavaClass type, String... packages) {
    return Stream.of(packages).anyMatch(name -> type.getName().startsWith(ROOT + name + "."));
  }

  private static String layerOf(JavaClass type) {
    return type.getName().substring(ROOT.length()).split("\\.", -1)[0];
  }
}
