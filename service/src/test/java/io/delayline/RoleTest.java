package io.delayline;

import static java.util.stream.Collectors.toCollection;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.DeclaredActions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The role that Terraform gives the relay allows the calls in the code, and no others. */
class RoleTest {
  private static final Path ROLE = Path.of("..", "terraform", "relay-role.tf");
  private static final Pattern ACTION =
      Pattern.compile("\"((?:sqs|dynamodb|cloudwatch|s3):[A-Z]\\w+)\"(?! =)"); // not condition keys
  private static final String SERVICES = "software.amazon.awssdk.services.";

  /** Client methods that are not API operations. */
  private static final Set<String> NO_CALLS =
      Set.of("builder", "create", "close", "serviceName", "serviceClientConfiguration");

  /** Operations whose IAM action has another name. */
  private static final Map<String, String> RENAMED =
      Map.of(
          "ExecuteStatement",
          "PartiQLSelect",
          "ListObjectsV2",
          "ListBucket",
          "GetBucketLifecycleConfiguration",
          "GetLifecycleConfiguration",
          "GetObjectAsBytes",
          "GetObject");

  private static final JavaClasses SERVICE =
      new ClassFileImporter()
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
          .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_JARS)
          .importPackages("io.delayline");

  @Test
  void grantsExactlyTheActionsTheCodeCalls() throws IOException {
    assertThat(granted()).isNotEmpty().isEqualTo(called());
  }

  /** {@code delayline check} and the log use these names to report missing permissions. */
  @Test
  void declaredPermissionsMatchTheCalls() {
    assertThat(named()).isEqualTo(called());
  }

  private static SortedSet<String> granted() throws IOException {
    return ACTION
        .matcher(Files.readString(ROLE))
        .results()
        .map(action -> action.group(1))
        .collect(toCollection(TreeSet::new));
  }

  private static SortedSet<String> called() {
    return SERVICE.stream()
        .flatMap(each ->
            Stream.<JavaAccess<?>>concat(
                each.getMethodCallsFromSelf().stream(),
                each.getMethodReferencesFromSelf().stream()))
        .filter(access -> isClient(access.getTargetOwner()))
        .filter(access -> !NO_CALLS.contains(access.getName()))
        .map(RoleTest::permission)
        .collect(toCollection(TreeSet::new));
  }

  private static boolean isClient(JavaClass owner) {
    return owner.getPackageName().startsWith(SERVICES) && owner.getSimpleName().endsWith("Client");
  }

  /** SQS batch operations use the IAM action of the single-message operation. */
  private static String permission(JavaAccess<?> call) {
    String service = call.getTargetOwner().getPackageName().substring(SERVICES.length());
    String name =
        call.getName().substring(0, 1).toUpperCase(Locale.ROOT) + call.getName().substring(1);
    return service
        + ":"
        + (service.equals("sqs")
            ? name.replaceFirst("Batch$", "")
            : RENAMED.getOrDefault(name, name));
  }

  private static SortedSet<String> named() {
    return SERVICE.stream()
        .filter(each ->
            each.getFields().stream()
                .anyMatch(field ->
                    field.getModifiers().contains(JavaModifier.STATIC)
                        && field.getRawType().isEquivalentTo(AwsAction.class)))
        .flatMap(each -> DeclaredActions.of(each.getName()))
        .map(AwsAction::permission)
        .collect(toCollection(TreeSet::new));
  }
}
