package io.delayline.ops.query.watch;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.model.HeaderNames;
import io.delayline.ops.base.RecordJson;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Formats a record for {@code watch --json}: one line of ASCII, without losing any byte. */
public final class WatchJsonFormatter {
  private WatchJsonFormatter() {}

  public static String format(WatchedRecord arrival) {
    var record = arrival.record();
    ObjectNode json =
        RecordJson.newObject()
            .put("topic", record.origin().topic())
            .put("partition", record.origin().partition())
            .put("offset", record.origin().offset())
            .put("timestamp", arrival.arrived().toString());
    arrival.id().ifPresent(id -> json.put("id", id));
    arrival.due().ifPresent(due -> json.put("due", due.toString()));
    arrival.lateness().ifPresent(lateness -> json.put("latenessMs", lateness.toMillis()));
    arrival
        .error()
        .ifPresent(error -> json.put("error", error.code()).put("errorDetail", error.detail()));
    RecordJson.putBytes(json, "key", record.key());
    RecordJson.putBytes(json, "value", record.value());
    var headers = json.putArray("headers");
    record
        .headers()
        .forEach(header -> RecordJson.addHeader(headers, header.name(), header.value()));
    Optional.ofNullable(record.skipped())
        .ifPresent(why ->
            RecordJson.addHeader(
                headers,
                HeaderNames.DELAYED_ERROR_DETAIL,
                why.detail().getBytes(StandardCharsets.UTF_8)));
    return RecordJson.line(json);
  }
}
