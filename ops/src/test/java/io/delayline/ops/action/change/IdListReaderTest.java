package io.delayline.ops.action.change;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class IdListReaderTest {
  private static IdListReader.IdList read(byte[] input, String... known) {
    return new IdListReader(Set.of(known)::contains).read(new ByteArrayInputStream(input));
  }

  private static IdListReader.IdList read(String input, String... known) {
    return read(input.getBytes(UTF_8), known);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "007\nmüller\n",
        "007\r\nmüller",
        "007\rmüller\r",
        "\n007\n \n;;\n\"\"\nmüller\n\032",
        " 007\t\nmüller\u00A0 \n",
        "\"007\"\n\"müller \" \n",
        "=\"007\"\nmüller",
        "007\nmüller\n\"007\"",
        "id\n007\nid\nmüller",
        "\"Order ID\"\n007\nmüller",
        "orderId\n007\nmüller",
        "\ndelay-id\n007\nmüller"
      })
  void readsTheSameIdsHoweverTheListWasSaved(String list) {
    assertThat(read(list).ids()).containsExactly("007", "müller");
    for (String encoding : List.of("UTF-8", "UTF-16LE", "UTF-16BE")) {
      assertThat(read(("\uFEFF" + list).getBytes(Charset.forName(encoding))).ids())
          .containsExactly("007", "müller");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"id", "a,b", "a ", "\"a\"", "\"a", "1.2E+15"})
  void takesAKnownIdAsItIsWritten(String id) {
    assertThat(read(id + "\nb", id, "a").ids()).containsExactly(id, "b");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"paid", "order-1#1", "@@ops", "#7", "auth0|7", "1e234", "two words", "5\" disk"})
  void keepsAnUnknownIdThatShowsNoDamage(String id) {
    assertThat(read(id).ids()).containsExactly(id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"---", "(3 rows)", "a|b", "+1", "+---+", "x = y", "(7)", "Time: noon"})
  void keepsAnIdThatOnlyLooksLikeAClientsOutput(String id) {
    assertThat(read(id).ids()).containsExactly(id);
    assertThat(read("order-1\n" + id + "\norder-2").ids())
        .containsExactly("order-1", id, "order-2");
    assertThat(read("a\n" + id, "a").ids()).containsExactly("a", id);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-----", "(1 row)", "a|b", "NULL", "1 row selected.", "Time: 1 ms"})
  void keepsAClientsOutputThatIsAKnownIdOrInQuotes(String id) {
    assertThat(read("x\n" + id, id, "a").ids()).containsExactly("x", id);
    assertThat(read("x\n\"" + id + '"', "a").ids()).containsExactly("x", id);
  }

  /** A sample starts with {@code ## COMMAND => LINE CAUSE}, or with "read" after the arrow. */
  static Stream<Arguments> clientOutputs() throws IOException {
    String samples = Files.readString(Path.of("src/test/resources/database-clients.txt"));
    return Stream.of(samples.split("(?m)^## "))
        .skip(1)
        .map(sample -> Arguments.of((Object[]) sample.split(" => |\n", 3)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("clientOutputs")
  void readsOrRefusesWhatADatabaseClientPrints(String command, String result, String output) {
    String[] ids = {"order-1", "order-2", "order-3"};
    if (result.equals("read")) {
      assertThat(read(output, ids).ids()).as(command).containsExactly(ids);
      return;
    }
    String[] expected = result.split(" ", 2);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(output, ids))
        .withMessageStartingWith("Line " + expected[0] + ": ")
        .withMessageContainingAll(expected[1], "column", "Nothing was cancelled");
  }

  @Test
  void quotesProtectSeparatorsAndQuotes() {
    assertThat(read("\"a,b\"\n\"5\"\" disk\"").ids()).containsExactly("a,b", "5\" disk");
  }

  @Test
  void reportsWhatItSkips() {
    var list = read("\nID\na\nb\na\n");

    assertThat(list.duplicates()).isEqualTo(1);
    assertThat(list.warnings())
        .singleElement()
        .asString()
        .startsWith("Line 2 was skipped as a header");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "a,b|several columns",
        "a;|several columns",
        "a\tb|several columns",
        "\"a\",\"b\"|several columns",
        "1.23457E+15|scientific notation",
        "1,23457E+15|scientific notation",
        "\"1E+15\"|scientific notation",
        "\"a|unmatched quote",
        "a\033b|control character",
        "PK\3\4a|workbook",
        "müller|Windows-1252"
      })
  void namesTheLineAndTheCauseOfAnError(String line, String cause) {
    byte[] list = ("good\n\n" + line).getBytes(Charset.forName("windows-1252"));

    assertThatIllegalArgumentException()
        .isThrownBy(() -> read(list))
        .withMessageContainingAll("Line 3: ", cause, "Nothing was cancelled");
  }

  @Test
  void refusesInputOutsideTheLimits() {
    Map.of(
            "id\n\n",
            "no ids",
            "a".repeat(500),
            "is not an id",
            "a".repeat(5_000),
            "too long",
            "a\0b\0",
            "UTF-16 without",
            "a\n".repeat(IdListReader.MAX_IDS + 2),
            "Split it")
        .forEach((list, cause) ->
            assertThatIllegalArgumentException()
                .isThrownBy(() -> read(list))
                .withMessageContaining(cause));
  }
}
