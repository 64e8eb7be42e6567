package io.delayline.ops.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The pages and headings that released alarms and consoles link to still exist. A runbook must keep
 * its path, because alarms contain it. A console serves its own copy of the manual, so the pages
 * that it linked to in docs/ are looked up in docs/operator/.
 */
class ReleasedLinksTest {
  static List<String> links() {
    return Released.linesOfAllReleases("interface/links.txt").stream()
        .map(link -> link.replaceFirst("^docs/(?=[^/]+$)", "docs/operator/"))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("links")
  void keepsTheTarget(URI link) throws IOException {
    Path page = Released.REPOSITORY.resolve(link.getPath());

    assertThat(page).isNotEmptyFile();
    if (link.getFragment() != null) {
      assertThat(StaticPages.markdownToHtml("/manual/" + link.getPath(), Files.readString(page)))
          .contains(" id=\"" + link.getFragment() + "\"");
    }
  }
}
