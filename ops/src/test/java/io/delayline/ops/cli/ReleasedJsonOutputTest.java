package io.delayline.ops.cli;

import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.delayline.compat.Released;
import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.action.resend.DeadLetterActions;
import io.delayline.ops.action.resend.ResendResult;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.fact.series.SeriesPage;
import io.delayline.ops.query.deadletter.DeadLetterPage;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.inspect.CheckpointReport;
import io.delayline.ops.query.inspect.InspectedItem;
import io.delayline.ops.query.pending.BacklogReport;
import io.delayline.ops.query.pending.PendingPage;
import java.lang.invoke.MethodType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The {@code delayline} command keeps its JSON output. */
class ReleasedJsonOutputTest {
  /** The type that each command prints. The fixture names only the command. */
  private static final Map<String, Class<?>> JSON_RESULTS =
      Map.ofEntries(
          Map.entry("backlog ", BacklogReport.class),
          Map.entry("cancel ", ChangeResult.class),
          Map.entry("check ", CheckCommand.CheckReport.class),
          Map.entry("dead-letters dismiss ", DeadLetterActions.DismissResult.class),
          Map.entry("dead-letters list ", DeadLetterPage.class),
          Map.entry("dead-letters resend ", ResendResult.class),
          Map.entry("dead-letters show ", DeadLettersCommand.ShownDeadLetters.class),
          Map.entry("find ", FindResult.class),
          Map.entry("inspect .items[]", InspectedItem.class),
          Map.entry("inspect --control ", CheckpointReport.class),
          Map.entry("pending ", PendingPage.class),
          Map.entry("config ", ConfigCommand.ConfigReport.class),
          Map.entry("purge ", PurgeCommand.PurgeReport.class),
          Map.entry("purge list ", PurgeEditor.PurgeList.class),
          Map.entry("purge undo ", PurgeEditor.UndoResult.class),
          Map.entry("recover ", RecoverCommand.RecoveryReport.class),
          Map.entry("send ", SendCommand.SendReport.class),
          Map.entry("series list ", SeriesPage.class),
          Map.entry("series show ", SeriesCommand.ShownSeries.class),
          Map.entry("smoke ", SmokeCommand.SmokeReport.class));

  private final List<String> entries = new ArrayList<>();

  @Test
  void keepsJsonFieldsAndTheirTypes() throws JsonMappingException {
    for (var result : JSON_RESULTS.entrySet()) {
      addJson(result.getKey(), QueryJson.MAPPER.constructType(result.getValue()));
    }

    Released.assertStillOffered("interface/json-output.txt", entries);
  }

  /** Asks Jackson instead of serializing an example, which would omit the fields of null values. */
  private void addJson(String path, JavaType type) throws JsonMappingException {
    JsonSerializer<?> serializer =
        QueryJson.MAPPER.getSerializerProviderInstance().findValueSerializer(type);
    if (serializer instanceof BeanSerializerBase bean) {
      for (var properties = bean.properties(); properties.hasNext(); ) {
        PropertyWriter property = properties.next();
        addJson(path + "." + property.getName(), property.getType());
      }
    } else if (type.isContainerType()) {
      addJson(path + (type.isMapLikeType() ? ".*" : "[]"), type.getContentType());
    } else if (type.isEnumType()) {
      for (Object constant : type.getRawClass().getEnumConstants()) {
        entries.add(path + " " + QueryJson.MAPPER.valueToTree(constant));
      }
    } else if (type.getRawClass().isSealed()) {
      for (Class<?> alternative : type.getRawClass().getPermittedSubclasses()) {
        addJson(path, QueryJson.MAPPER.constructType(alternative));
      }
    } else {
      entries.add(
          path + " " + (serializer instanceof ToStringSerializer ? "string" : scalar(type)));
    }
  }

  private static String scalar(JavaType type) {
    Class<?> boxed = MethodType.methodType(type.getRawClass()).wrap().returnType();
    if (Number.class.isAssignableFrom(boxed)) {
      return "number";
    }
    return boxed == Boolean.class ? "boolean" : boxed == String.class ? "string" : "other";
  }
}
