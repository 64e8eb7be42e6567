package io.delayline.ops.query.inspect;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DelayedMessage;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.SliceReference;
import io.delayline.ops.base.MessageView;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.fact.stored.StoredMessages;
import io.delayline.ops.query.inspect.AwsCliItemParser.ParsedItem;
import io.delayline.relay.park.ParkedStore.MalformedItem;
import io.delayline.relay.park.ParkedStore.StoredItem;
import io.delayline.relay.park.ParkedStore.StoredRow;
import io.delayline.relay.promote.TickMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Decodes SQS messages and table items. Unreadable input yields an item with an error.
 *
 * @param payload whether to return keys, values and the values of user headers
 * @param maxRecords maximum records returned per bundle, and maximum slices read from S3
 */
public record StoredDataInspector(boolean payload, int maxRecords) {
  private interface RowDecoder {
    List<DelayedMessage> decode(StoredRow row)
        throws NewerBundleVersionException, UnreadableBundleException;
  }

  /** Pasted text is decoded without access to a deployment. */
  private static final RowDecoder OFFLINE =
      row -> row.bundle().isReference() ? List.of() : new BundleCodec().decode(row.bundle());

  public StoredDataInspector {
    if (maxRecords < 0) {
      throw new IllegalArgumentException("--limit must not be negative.");
    }
  }

  /** Decodes a message body, or AWS CLI output that contains messages or items. */
  public List<InspectedItem> inspect(String text) {
    String input = text.strip();
    if (input.isEmpty()) {
      return List.of(InspectedItem.unreadable("The input is empty."));
    }
    try {
      return input.startsWith("{") || input.startsWith("[")
          ? inspectJson(input)
          : List.of(inspectBody(input));
    } catch (JsonProcessingException e) {
      // The parser's message quotes the input, which can be a foreign message's payload.
      String place = e.getLocation() == null ? "" : " at " + e.getLocation().offsetDescription();
      return List.of(InspectedItem.unreadable("Invalid JSON: a syntax error" + place + "."));
    } catch (IllegalArgumentException e) {
      return List.of(InspectedItem.unreadable("Invalid JSON: " + e.getMessage()));
    }
  }

  /** Decodes the rows of a partition key. */
  public List<InspectedItem> inspectRows(StoredMessages rows, RowPartitionKey key) {
    AtomicInteger slices = new AtomicInteger();
    RowDecoder decoder =
        row ->
            row.bundle().isReference() && slices.incrementAndGet() > maxRecords
                ? List.of()
                : rows.bundles().decode(row.bundle());
    return rows.readAll(key).map(row -> inspectRow(key.toString(), row, decoder)).toList();
  }

  private List<InspectedItem> inspectJson(String text) throws JsonProcessingException {
    JsonNode json = QueryJson.MAPPER.readTree(text);
    if (json.path("Messages").isArray()) {
      List<InspectedItem> items = new ArrayList<>();
      json.path("Messages")
          .forEach(message -> items.addAll(inspect(message.path("Body").asText())));
      return items;
    }
    if (json.path("Body").isTextual()) {
      return inspect(json.path("Body").asText());
    }
    Optional<TickMessage> tick = TickMessage.parse(text);
    if (tick.isPresent()) {
      return List.of(InspectedItem.of(tick.get()));
    }
    List<ParsedItem> items = AwsCliItemParser.parse(json);
    return items.isEmpty()
        ? List.of(
            InspectedItem.unreadable(
                "Unrecognized JSON: expected a tick, SQS messages or table items."))
        : items.stream().map(this::inspectItem).toList();
  }

  private InspectedItem inspectItem(ParsedItem item) {
    return item.isRow()
        ? inspectRow(item.partitionKey(), item.stored(), OFFLINE)
        : InspectedItem.notARow(item.partitionKey());
  }

  private InspectedItem inspectBody(String text) {
    try {
      return inspectBundle(
          new StoredRow("", BundleBase64.parse(text.replaceAll("\\s", ""))), OFFLINE);
    } catch (UnreadableBundleException e) {
      return InspectedItem.unreadable(String.valueOf(e.getMessage()));
    }
  }

  private InspectedItem inspectRow(String partitionKey, StoredItem stored, RowDecoder decoder) {
    InspectedItem item =
        switch (stored) {
          case StoredRow row -> inspectBundle(row, decoder);
          case MalformedItem malformed -> InspectedItem.unreadable(malformed.reason());
        };
    return item.inRow(partitionKey, stored.sortKey());
  }

  private InspectedItem inspectBundle(StoredRow row, RowDecoder decoder) {
    try {
      List<DelayedMessage> messages = decoder.decode(row);
      List<SliceReference> slices =
          row.bundle().isReference() ? SliceReferenceCodec.decode(row.bundle()) : List.of();
      return InspectedItem.of(
          new InspectedItem.InspectedBundle(
              row.bundle().version(),
              row.bundle().size(),
              slices.isEmpty()
                  ? messages.size()
                  : slices.stream().mapToInt(SliceReference::count).sum(),
              messages.stream()
                  .limit(maxRecords)
                  .map(message -> MessageView.of(message, payload))
                  .toList(),
              slices.stream().map(InspectedItem.InspectedSlice::of).toList()));
    } catch (NewerBundleVersionException e) {
      return InspectedItem.unreadable(
          e.getMessage() + " Use the tools of the version that wrote it.");
    } catch (UnreadableBundleException e) {
      return InspectedItem.unreadable(String.valueOf(e.getMessage()));
    }
  }
}
