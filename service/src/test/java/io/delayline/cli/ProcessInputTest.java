package io.delayline.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts JVMs from scripts, which pass exact bytes whatever the locale of this JVM is. */
@EnabledOnOs(OS.LINUX)
class ProcessInputTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"", "LC_ALL=POSIX", "LANG=xx_XX.UTF-8", "LANG=C.UTF-8"})
  void keepsArgumentsVariablesAndFileNames(String locale) throws Exception {
    String replacement = Character.toString(0xFFFD);
    String script =
        "printf content > 'ü 1'; %s DELAYLINE_X=pä=ß run 'ü 1' 'ö 1' '' '5 € 😀' %s ''; rm 'ü 1'"
            .formatted(locale, replacement);

    assertThat(run(ProcessInputProgram.class, script))
        .isEqualTo("ü 1|ö 1||5 € 😀|" + replacement + "||pä=ß|content");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "LANG=C.UTF-8"})
  void theJarRefusesAnArgumentThatIsNotText(String locale) throws Exception {
    assertThat(run(Main.class, locale + " run --help --config $'m\\xfcller'; echo exit $?"))
        .startsWith("Argument 3, ")
        .contains("Write it in UTF-8", "exit 1");
  }

  @Test
  void theJarRefusesAVariableThatIsNotTextWithoutPrintingIt() throws Exception {
    assertThat(run(Main.class, "DELAYLINE_KAFKA_SSL_KEY_PASSWORD=$'s3cr\\xe9t' run --help"))
        .startsWith("The value of DELAYLINE_KAFKA_SSL_KEY_PASSWORD is not valid text")
        .doesNotContain("s3cr");
  }

  @Test
  void ignoresTheVariablesOfOtherPrograms() throws Exception {
    assertThat(run(ProcessInputProgram.class, "OTHER=$'\\xff' run /dev/null"))
        .isEqualTo("/dev/null||");
  }

  private String run(Class<?> main, String script) throws IOException, InterruptedException {
    String function =
        "run() { \"$JAVA\" -XX:TieredStopAtLevel=1 %s \"$@\"; }\n".formatted(main.getName());
    Path file = Files.writeString(directory.resolve("script"), function + script);
    var bash = new ProcessBuilder("/bin/bash", file.toString());
    bash.environment().keySet().removeIf(name -> !name.equals("PATH"));
    bash.environment().put("JAVA", System.getProperty("java.home") + "/bin/java");
    bash.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process process = bash.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isLessThan(2);
    return output;
  }
}
