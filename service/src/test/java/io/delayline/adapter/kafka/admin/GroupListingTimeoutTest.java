package io.delayline.adapter.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.kafka.ClusterAdmin;
import io.delayline.adapter.kafka.KafkaSettings;
import io.delayline.model.ServiceUnavailableException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.errors.TimeoutException;
import org.junit.jupiter.api.Test;

class GroupListingTimeoutTest {
  @Test
  void givesTheListingThirtySecondsAlthoughOtherCallsGetFive() {
    List<Integer> timeouts = new ArrayList<>();
    var silent =
        (Admin)
            Proxy.newProxyInstance(
                Admin.class.getClassLoader(),
                new Class<?>[] {Admin.class},
                (_, _, arguments) -> {
                  timeouts.add(((ListGroupsOptions) arguments[0]).timeoutMs());
                  throw new TimeoutException("no answer");
                });
    var groups =
        new KafkaConsumerGroups(
            new ClusterAdmin(silent, Duration.ofSeconds(5), Optional::empty),
            new KafkaSettings(Map.of(), Map.of(), Map.of(), Map.of()));

    assertThatThrownBy(() -> groups.readers(Set.of("delay")))
        .isInstanceOf(ServiceUnavailableException.class);
    assertThat(timeouts).containsExactly(30_000);
  }
}
