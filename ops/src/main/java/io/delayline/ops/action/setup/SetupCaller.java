package io.delayline.ops.action.setup;

import io.delayline.adapter.aws.AwsAction;
import io.delayline.adapter.aws.AwsCallMetrics;
import io.delayline.adapter.aws.AwsResourceProbe;
import io.delayline.runtime.CallPurpose;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.Set;
import java.util.function.Supplier;

/** Makes the calls for one resource, with the relay's retries and error messages. */
final class SetupCaller {
  private final AwsResourceProbe probe;

  SetupCaller(String resource, String region) {
    var unread = new AwsCallMetrics(new SimpleMeterRegistry(), "calls", "failures");
    this.probe = new AwsResourceProbe(unread, resource, region, Set.of());
  }

  /**
   * Makes an idempotent call.
   *
   * @param permission the IAM action that the call needs
   * @throws io.delayline.runtime.ConfigurationException if the call is denied
   * @throws io.delayline.model.ServiceUnavailableException if no attempt succeeded
   */
  <T> T call(String permission, Supplier<T> call) {
    return probe.call(new AwsAction(permission, permission, CallPurpose.IDLE), call);
  }
}
