package io.delayline.adapter.aws;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.AwsResourceProbe.TrialCall;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.CallPurpose;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.services.sqs.model.SqsException;

class IamPermissionCheckerTest {
  private static final Set<String> EXPECTED = Set.of("ReceiptHandleIsInvalid");

  private final AwsResourceProbe probe =
      new AwsResourceProbe(
          new AwsCallMetrics(new SimpleMeterRegistry(), "calls", "failures"),
          "queue 'q'",
          "x",
          Set.of());

  @Test
  void reportsOnlyDeniedCalls() {
    List<TrialCall> trials =
        List.of(
            new TrialCall(action("Allowed"), () -> "an answer"),
            refused("Denied", 400, "AccessDeniedException"),
            refused("AllowedInVain", 400, "ReceiptHandleIsInvalid"),
            refused("DeniedToo", 403, "AccessDenied"),
            refused("DeniedTheKey", 400, "KmsAccessDenied"));

    assertThat(probe.missingPermissions(trials))
        .containsExactly(
            "The IAM action x:Denied on the queue 'q' is not allowed: because. Add the action to"
                + " the IAM policy of these credentials.",
            "The IAM action x:DeniedToo on the queue 'q' is not allowed: because. Add the action to"
                + " the IAM policy of these credentials.",
            "The IAM action x:DeniedTheKey on the queue 'q' is not allowed: because. Add the action"
                + " to the IAM policy of these credentials.");
  }

  @ParameterizedTest
  @CsvSource({
    "400, KmsDisabled, Enable its KMS key",
    "400, ExpiredToken, the credentials",
    "404, ProxyPage, proxy"
  })
  void reportsAnErrorThatTheCallDoesNotExpect(int status, String code, String fix) {
    assertThat(probe.missingPermissions(List.of(refused("Call", status, code))))
        .singleElement()
        .asString()
        .startsWith("The queue 'q' refuses x:Call with HTTP status " + status + ", " + code)
        .contains(fix);
  }

  @Test
  void throwsIfTheServiceIsUnavailable() {
    List<TrialCall> down = List.of(refused("Call", 503, "ServiceUnavailable"));
    List<TrialCall> unreachable =
        List.of(
            new TrialCall(
                action("Call"),
                () -> {
                  throw AwsErrors.unreachable();
                }));

    assertThatThrownBy(() -> probe.missingPermissions(down))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThatThrownBy(() -> probe.missingPermissions(unreachable))
        .isInstanceOf(ServiceUnavailableException.class);
  }

  @Test
  void retriesOnlyTheCallsThatFailTransiently() {
    List<String> calls = new ArrayList<>();
    var errors =
        new ArrayDeque<RuntimeException>(
            List.of(
                AwsErrors.unreachable(),
                AwsErrors.error(SqsException.builder(), 400, "RequestThrottled"),
                AwsErrors.error(SqsException.builder(), 403, "AccessDenied"),
                AwsErrors.error(SqsException.builder(), 400, "ReceiptHandleIsInvalid")));
    List<TrialCall> trials =
        Stream.of("Denied", "Invalid")
            .map(name ->
                new TrialCall(
                    action(name),
                    EXPECTED,
                    () -> {
                      calls.add(name);
                      throw errors.remove();
                    }))
            .toList();

    assertThat(probe.missingPermissions(trials)).singleElement().asString().contains("x:Denied");
    assertThat(calls).containsExactly("Denied", "Denied", "Denied", "Invalid");
  }

  private static TrialCall refused(String call, int status, String code) {
    return new TrialCall(
        action(call),
        EXPECTED,
        () -> {
          throw AwsErrors.error(SqsException.builder(), status, code);
        });
  }

  private static AwsAction action(String call) {
    return new AwsAction(call, "x:" + call, CallPurpose.IDLE);
  }
}
