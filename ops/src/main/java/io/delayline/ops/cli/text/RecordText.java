package io.delayline.ops.cli.text;

import io.delayline.ops.base.RecordView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Renders a record's content. */
public final class RecordText {
  private RecordText() {}

  /** Returns one indented line each for the key, every header and the value. */
  public static List<String> payload(@Nullable RecordView content, String indent) {
    if (content == null) {
      return List.of(indent + "(large payload stored in chunks, not shown)");
    }
    List<String> lines = new ArrayList<>();
    lines.add(indent + "key: " + text(content.key()));
    content
        .headers()
        .forEach(
            header -> lines.add(indent + "header " + header.name() + ": " + text(header.value())));
    lines.add(indent + "value: " + text(content.value()));
    return lines;
  }

  static String sizes(RecordView content) {
    return "key %s, value %s".formatted(size(content.keyBytes()), size(content.valueBytes()));
  }

  private static String size(@Nullable Integer bytes) {
    return bytes == null ? "null" : bytes + " bytes";
  }

  private static String text(@Nullable String text) {
    return text == null ? "(null)" : text;
  }
}
