package io.delayline.feature.tier;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LifecycleRulesTest {
  @Test
  void terraformHasARuleForEveryRetentionClass() {
    assertThat(Path.of("..", "terraform", "bucket.tf"))
        .content()
        .contains(
            "retention_days = " + RetentionClass.ALL.stream().map(RetentionClass::days).toList());
  }
}
