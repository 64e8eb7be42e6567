package io.delayline.ops.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class ManualLayoutTest {
  /** The limit in .editorconfig. */
  private static final int MAX_COLUMNS = 120;

  @Test
  void proseIsWrapped() throws IOException {
    assertThat(ManualPage.all())
        .isNotEmpty()
        .allSatisfy(page ->
            assertThat(page.proseLines().filter(line -> line.length() > MAX_COLUMNS))
                .as("lines over %d columns in %s", MAX_COLUMNS, page.name())
                .isEmpty());
  }
}
