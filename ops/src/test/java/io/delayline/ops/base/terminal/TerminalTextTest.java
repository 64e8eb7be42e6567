package io.delayline.ops.base.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TerminalTextTest {
  @Test
  void leavesPrintableTextUnchanged() {
    assertThat(TerminalText.line("Grüße, 世界 👋".getBytes(UTF_8), 40)).isEqualTo("Grüße, 世界 👋");
  }

  @Test
  void printsNullForMissingBytes() {
    assertThat(TerminalText.line((byte[]) null, 40)).isEqualTo("null");
  }

  @Test
  void showsOtherBytesAsHexadecimal() {
    assertThat(TerminalText.line(new byte[] {(byte) 0xff, 0, 0x41}, 40)).isEqualTo("0xff0041");
  }

  @Test
  void keepsEverythingOnOneLine() {
    assertThat(TerminalText.line("a\nb\r\tc\u2028d", 40)).isEqualTo("a\\nb\\r\\tc\\u2028d");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u001b[31mred",
        "\u0007",
        "\u009b2J",
        "\u202eturned",
        "\u0000",
        "\u007f",
        "\u200b"
      })
  void escapesControlCharacters(String text) {
    String printed = TerminalText.line(text.getBytes(UTF_8), 80);

    assertThat(printed.codePoints()).allMatch(point -> point >= ' ' && point < 0x7f);
  }

  @Test
  void shortensToTheLimit() {
    assertThat(TerminalText.line("0123456789", 10)).isEqualTo("0123456789");
    assertThat(TerminalText.line("0123456789x", 10)).isEqualTo("012345678…");
  }

  @Test
  void shortensLargeValuesWithoutBreakingACharacter() {
    byte[] large = "ü".repeat(100_000).getBytes(UTF_8);

    assertThat(TerminalText.line(large, 10)).isEqualTo("ü".repeat(9) + "…");
  }

  @Test
  void shortensLargeBinaryValues() {
    byte[] large = new byte[1 << 20];
    Arrays.fill(large, (byte) 0xfe);

    assertThat(TerminalText.line(large, 10)).isEqualTo("0xfefefef…");
  }

  @Test
  void treatsIncompleteUtf8AsBinaryUnlessTruncated() {
    assertThat(TerminalText.line(new byte[] {'a', (byte) 0xc3}, 40)).isEqualTo("0x61c3");
  }
}
