package io.delayline.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.compat.Released;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;

/** The client keeps its public API. javap reads it, because Spring is not on this class path. */
class ReleasedClientApiTest {
  @Test
  void keepsPublicSignatures() {
    List<String> arguments =
        new ArrayList<>(
            List.of("-protected", "-constants", "-cp", System.getProperty("java.class.path")));
    arguments.addAll(Released.linesOfAllReleases("tables/client-types.txt"));
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);

    int exitCode =
        ToolProvider.findFirst("javap")
            .orElseThrow()
            .run(out, out, arguments.toArray(String[]::new));

    assertThat(exitCode).as(text.toString()).isZero();
    List<String> entries = new ArrayList<>();
    String type = "";
    // Callers do not depend on these modifiers, and a type may gain interfaces.
    for (String line : text.toString().replaceAll("\\b(final|synchronized) ", "").split("\\R")) {
      if (line.endsWith("{")) {
        String[] declaration = line.split(" implements | \\{", -1);
        type = declaration[0].replaceFirst(".* (io\\.delayline\\S+).*", "$1");
        entries.add(declaration[0]);
        entries.add(type);
        for (String parent : declaration[1].split(",", -1)) {
          if (!parent.isEmpty()) {
            entries.add(type + " implements " + parent.strip());
          }
        }
      } else if (line.endsWith(";")) {
        entries.add(type + " " + line.strip());
      }
    }
    Released.assertStillOffered("interface/client.txt", entries);
  }
}
