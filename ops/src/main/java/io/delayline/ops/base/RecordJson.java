package io.delayline.ops.base;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes a record as one line of ASCII JSON, without losing any byte. */
public final class RecordJson {

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

  private RecordJson() {}

  public static ObjectNode newObject() {
    return JSON.createObjectNode();
  }

  /** Adds a field. Bytes that are not UTF-8 go into the field {@code <name>Base64}. */
  public static void putBytes(ObjectNode json, String name, byte @Nullable [] bytes) {
    String text = bytes == null ? null : new String(bytes, UTF_8);
    if (text == null || Arrays.equals(text.getBytes(UTF_8), bytes)) {
      json.put(name, text);
    } else {
      json.put(name + "Base64", bytes);
    }
  }

  public static void addHeader(ArrayNode headers, String name, byte @Nullable [] value) {
    putBytes(headers.addObject().put("name", name), "value", value);
  }

  public static String line(ObjectNode json) {
    try {
      return JSON.writeValueAsString(json);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }
}
