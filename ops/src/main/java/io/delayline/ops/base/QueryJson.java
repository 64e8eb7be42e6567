package io.delayline.ops.base;

import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.delayline.model.ObjectRange;
import io.delayline.model.PrintableText;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RowPartitionKey;
import java.time.Instant;

/**
 * The JSON form of query results. Times are RFC 3339 text; positions and keys use their text form.
 */
public final class QueryJson {
  public static final JsonMapper MAPPER =
      JsonMapper.builder()
          .addModule(
              new SimpleModule()
                  .addSerializer(Instant.class, ToStringSerializer.instance)
                  .addSerializer(ObjectRange.class, ToStringSerializer.instance)
                  .addSerializer(RecordOrigin.class, ToStringSerializer.instance)
                  .addSerializer(RowPartitionKey.class, ToStringSerializer.instance))
          .build();

  private QueryJson() {}

  /**
   * Returns one line that is safe for a terminal. JSON itself only escapes characters below U+0020.
   */
  public static String line(Object result) {
    StringBuilder line = new StringBuilder();
    for (char c : MAPPER.valueToTree(result).toString().toCharArray()) {
      if (PrintableText.isPrintable(c)) {
        line.append(c);
      } else {
        line.append("\\u%04x".formatted((int) c));
      }
    }
    return line.toString();
  }
}
