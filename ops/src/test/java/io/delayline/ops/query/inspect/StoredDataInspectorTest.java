package io.delayline.ops.query.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.model.Bundle;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.cli.text.InspectionText;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredDataInspectorTest {
  private static final String BODY = BundleBase64.of(OpsFixtures.bundle("a", "b"));

  private record Inspection(List<String> lines, boolean hasErrors) {}

  private static Inspection read(String text) {
    List<InspectedItem> items = new StoredDataInspector(false, 10).inspect(text);
    return new Inspection(
        InspectionText.lines(items, false), items.stream().anyMatch(item -> item.error() != null));
  }

  @Test
  void decodesMessageBody() {
    Inspection inspection = read(BODY + "\n");
    assertThat(inspection.hasErrors()).isFalse();
    assertThat(inspection.lines())
        .hasSize(1 + 2 * 4)
        .contains(
            "  a@1780315200000",
            "    to orders, due 2026-06-01T12:00:00Z",
            "    from delay-3-17, written 2026-06-01T11:00:00Z",
            "    key null, value 4 bytes, headers [delay-topic, delay-for, mine]")
        .first()
        .asString()
        .startsWith("a bundle of version 1")
        .endsWith("2 records");
  }

  @Test
  void showsPayloadsOnlyWhenAsked() {
    assertThat(read(BODY).lines()).noneMatch(line -> line.contains("paid"));
    assertThat(InspectionText.lines(new StoredDataInspector(true, 1).inspect(BODY), true))
        .contains("    value: paid", "    header mine: x", "  … and 1 more (--limit)");
  }

  @Test
  void decodesAwsCliOutput() {
    String bytes = Base64.getEncoder().encodeToString(OpsFixtures.bundle("a").bytes());
    String row =
        "{\"pk\": {\"S\": \"1780315200#2\"}, \"sk\": {\"S\": \"k\"}, \"bundle\": {\"B\": \"%s\"}}"
            .formatted(bytes);
    for (String text :
        List.of(
            row,
            "{\"Item\": " + row + "}",
            "{\"Items\": [" + row + "], \"Count\": 1}",
            "{\"Messages\": [{\"MessageId\": \"1\", \"Body\": \"" + BODY + "\"}]}")) {
      assertThat(read(text).hasErrors()).as(text).isFalse();
      assertThat(read(text).lines()).as(text).contains("  a@1780315200000");
    }
    assertThat(read(row).lines().getFirst()).isEqualTo("row 1780315200#2, k");
    assertThat(read("{\"Item\": {\"pk\": {\"S\": \"control\"}}}").lines().getFirst())
        .contains("'control'", "--control");
    assertThat(read("{\"pk\": {\"S\": \"journal1#lag\"}}").hasErrors()).isFalse();
  }

  @Test
  void readsTicks() {
    assertThat(read("{\"tick\": 1780315200000}").lines().getFirst())
        .startsWith("the tick of 2026-06-01T12:00:00Z");
    assertThat(read("{\"tick\": 1780315200000, \"shard\": 3}").lines().getFirst())
        .startsWith("the assignment of shard 3");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "hello, world",
        "null",
        "{\"a\": 1}",
        "{",
        "[1]",
        "AQ==",
        "AQIDBA==",
        "{\"Item\": {\"pk\": {\"S\": \"1#2\"}, \"bundle\": {\"S\": \"text\"}}}",
        "{\"Item\": {\"pk\": {\"S\": \"1#2\"}, \"bundle\": {\"B\": \"%\"}}}",
      })
  void reportsUnreadableInputInOneLine(String garbage) {
    Inspection inspection = read(garbage);
    assertThat(inspection.hasErrors()).isTrue();
    assertThat(inspection.lines().getLast()).matches("[A-Z].*").doesNotContain("\n", "Exception");
    assertThat(inspection.lines()).hasSizeLessThanOrEqualTo(2);
  }

  @Test
  void reportsUnsupportedBundleVersion() {
    byte[] newer = OpsFixtures.bundle("a").bytes().clone();
    newer[0] = 7;
    Inspection inspection = read(BundleBase64.of(new Bundle(newer)));
    assertThat(inspection.hasErrors()).isTrue();
    assertThat(inspection.lines())
        .singleElement()
        .asString()
        .startsWith("The bundle has version 7; this release supports up to 1.");
  }

  @Test
  void doesNotQuoteInvalidJson() {
    List<InspectedItem> items = new StoredDataInspector(false, 1).inspect("{\"card\": canary}");

    assertThat(QueryJson.line(items)).contains("Invalid JSON", "line: 1").doesNotContain("canary");
  }
}
