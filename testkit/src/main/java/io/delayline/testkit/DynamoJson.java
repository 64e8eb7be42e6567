package io.delayline.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.SdkField;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.traits.ListTrait;
import software.amazon.awssdk.core.traits.MapTrait;
import software.amazon.awssdk.core.util.SdkAutoConstructList;
import software.amazon.awssdk.core.util.SdkAutoConstructMap;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.PutRequest;
import software.amazon.awssdk.utils.builder.Buildable;

/** Converts between the SDK's items, requests and responses and DynamoDB's JSON. */
public final class DynamoJson {
  private static final JsonMapper JSON = new JsonMapper();

  private DynamoJson() {}

  /** Returns one line, with sorted names and sorted number sets. */
  public static String toJson(Object value) {
    try {
      return JSON.writeValueAsString(plain(value));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Replaces the SDK's types with maps, lists and byte arrays. */
  private static Object plain(Object value) {
    return switch (value) {
      case AttributeValue set when set.hasNs() -> Map.of("NS", set.ns().stream().sorted().toList());
      case SdkPojo structure -> members(structure);
      case SdkBytes bytes -> bytes.asByteArrayUnsafe();
      case List<?> list -> list.stream().map(DynamoJson::plain).toList();
      case Map<?, ?> map -> {
        Map<Object, Object> sorted = new TreeMap<>();
        map.forEach((name, each) -> sorted.put(name, plain(each)));
        yield sorted;
      }
      default -> value;
    };
  }

  private static Map<String, Object> members(SdkPojo structure) {
    Map<String, Object> members = new TreeMap<>();
    for (SdkField<?> field : structure.sdkFields()) {
      Object value = field.getValueOrDefault(structure);
      if (value != null
          && !(value instanceof SdkAutoConstructMap || value instanceof SdkAutoConstructList)) {
        members.put(field.memberName(), plain(value));
      }
    }
    return members;
  }

  /** Parses an item. */
  public static Map<String, AttributeValue> parse(String json) throws IOException {
    JsonNode put = JSON.createObjectNode().set("Item", JSON.readTree(json));
    return ((PutRequest) build(put, (SdkPojo) PutRequest.builder())).item();
  }

  /** Sets the members of an SDK builder, and returns what it builds. */
  static Object build(JsonNode json, SdkPojo builder) {
    for (Map.Entry<String, JsonNode> member : json.properties()) {
      SdkField<?> field = builder.sdkFieldNameToField().get(member.getKey());
      if (field == null) {
        throw new AssertionError("The SDK has no member " + member.getKey());
      }
      field.set(builder, read(member.getValue(), field));
    }
    return ((Buildable) builder).build();
  }

  private static Object read(JsonNode json, SdkField<?> field) {
    Class<?> type = field.marshallingType().getTargetClass();
    if (type == SdkPojo.class) {
      return build(json, field.constructor().get());
    } else if (type == List.class) {
      SdkField<?> element = field.getRequiredTrait(ListTrait.class).memberFieldInfo();
      return json.valueStream().map(each -> read(each, element)).toList();
    } else if (type == Map.class) {
      SdkField<?> value = field.getRequiredTrait(MapTrait.class).valueFieldInfo();
      Map<String, Object> map = new HashMap<>();
      json.forEachEntry((name, each) -> map.put(name, read(each, value)));
      return map;
    } else if (type == SdkBytes.class) {
      return SdkBytes.fromByteArrayUnsafe(Base64.getDecoder().decode(json.asText()));
    }
    return type == String.class ? json.asText() : JSON.convertValue(json, type);
  }
}
