package io.delayline.ops.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.feature.requests.headers.SeriesHeaderParser;
import io.delayline.model.Header;
import io.delayline.model.PrintableText;
import io.delayline.ops.action.send.OutgoingRecord;
import io.delayline.ops.base.NewDueTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The options that describe a delayed record. */
final class RecordOptions {
  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "TOPIC",
      description = "The target topic. With --jsonl, each line can name its own instead.")
  private String target = "";

  @ArgGroup(exclusive = true)
  private DueTimeOptions due = new DueTimeOptions();

  @Option(
      names = "--deliver-now",
      description =
          "Accept an --until or a line's time that is over a minute past, and so deliver at once.")
  private boolean deliverNow;

  @Mixin private RepeatOptions repeat = new RepeatOptions();

  @ArgGroup(exclusive = true)
  private RecordValueOptions payload = new RecordValueOptions();

  @Option(
      names = "--id",
      paramLabel = "ID",
      description =
          "The delay-id. With --count, --lines or --jsonl, the records get ID-1, ID-2 and so on.")
  private @Nullable String id;

  @Option(
      names = "--partition",
      paramLabel = "P",
      description = "The target partition. Default: chosen by key.")
  private @Nullable Integer partition;

  @Option(names = "--key", paramLabel = "KEY", description = "The key, as UTF-8. Default: null.")
  private @Nullable String key;

  @Option(
      names = "--header",
      paramLabel = "NAME=VALUE",
      description = "An application header, as UTF-8. Repeatable, also with the same name.")
  private List<String> headers = List.of();

  /**
   * Returns the record that the options describe, without a value.
   *
   * @param needsDue false if the input can set the target and the due time
   * @throws IllegalArgumentException if an option is invalid
   */
  OutgoingRecord record(boolean needsDue) {
    if (needsDue && target.isEmpty()) {
      throw new IllegalArgumentException("The target is missing. Give TOPIC.");
    }
    Header dueHeader = due.header();
    List<Header> others = new ArrayList<>(repeat.headers());
    headers.forEach(text -> others.add(header(text)));
    boolean isSeries = SeriesHeaderParser.isSeries(others);
    if (needsDue) {
      repeat.requireComplete(id != null);
    }
    if (dueHeader == null && needsDue && !isSeries) {
      throw new IllegalArgumentException(
          "The due time is missing. Give one of --for, --until or --level. For a series, give"
              + " --every or --cron.");
    }
    if (!isSeries) { // A series skips the occurrences that are past.
      due.until()
          .ifPresent(time ->
              new NewDueTime(time, Instant.now()).confirmed(deliverNow, "add --deliver-now"));
    }
    if (partition != null && partition < 0) {
      throw new IllegalArgumentException(
          "--partition is " + partition + "; the first partition is 0");
    }
    return new OutgoingRecord(
        target, dueHeader, id, partition, key == null ? null : key.getBytes(UTF_8), null, others);
  }

  boolean deliverNow() {
    return deliverNow;
  }

  RecordValueOptions payload() {
    return payload;
  }

  private static Header header(String text) {
    int equals = text.indexOf('=');
    if (equals < 1) {
      throw new IllegalArgumentException(
          PrintableText.quoted(text) + " is not a header; write NAME=VALUE");
    }
    return Header.of(text.substring(0, equals), text.substring(equals + 1));
  }
}
