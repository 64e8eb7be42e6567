package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class RunbooksTest {
  private static final Pattern ALARM =
      Pattern.compile("(?m)^    ([a-z-]+) += \\{\n      description ");

  @Test
  void everyRunbookHasStandardSectionsAndCommands() {
    assertThat(Runbook.all())
        .isNotEmpty()
        .allSatisfy(runbook -> {
          assertThat(runbook.text()).startsWith("# " + runbook.name() + "\n");
          assertThat(runbook.headings())
              .as(runbook.name())
              .containsExactly("Meaning", "Impact", "Diagnosis", "Mitigation", "Verification");
          assertThat(runbook.commands()).as(runbook.name()).isNotEmpty();
          assertThat(runbook.text())
              .as("link to the shell setup that the commands need")
              .contains("docs/operator/operations.md#shell-setup");
        });
  }

  @Test
  void runbooksNeedNoCheckout() {
    var script = Pattern.compile("(?m)(^|[ `(])((ops|localstack|loadtest)/\\w|terraform/start)");
    Runbook operations = Runbook.read(BashRunner.root().resolve("docs/operator/operations.md"));

    assertThat(Runbook.all())
        .allSatisfy(page -> assertThat(page.text()).doesNotContainPattern(script));
    assertThat(String.join("", operations.commands())).doesNotContainPattern(script);
  }

  @Test
  void everyAlarmHasARunbook() throws Exception {
    Path alarms = BashRunner.root().resolve("terraform/alarms.tf");
    assertThat(alarms).exists();
    assertThat(ALARM.matcher(Files.readString(alarms)).results().map(each -> each.group(1)))
        .isNotEmpty()
        .containsExactlyInAnyOrderElementsOf(Runbook.all().stream().map(Runbook::name).toList());
  }
}
