package io.delayline.ops;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ManualLinksTest {
  @Test
  void everyLinkLeadsToAFileAndOneOfItsHeadings() throws IOException {
    assertThat(MarkdownLinks.pages(BashRunner.root())).hasSizeGreaterThan(20);
    assertThat(MarkdownLinks.dead(BashRunner.root())).isEmpty();
  }

  @Test
  void findsAMissingFileAndAMissingHeading(@TempDir Path root) throws IOException {
    Files.writeString(
        root.resolve("a.md"), "# First step\n[1](a.md#first-step) [2](b.md) [3](#second-step)");

    assertThat(MarkdownLinks.dead(root)).containsExactly("a.md: ](b.md)", "a.md: ](#second-step)");
  }
}
