package io.delayline.ops.wiring;

import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.action.purge.PurgePreviewQuery;
import io.delayline.ops.fact.settings.SettingsTimeline;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.fact.topic.WrittenRangeScan;
import java.time.Duration;

/** Builds the objects of {@code purge}. */
public final class PurgeWiring {
  private PurgeWiring() {}

  /** Opens the table. */
  public static PurgeEditor editor(InstallationPorts ports) {
    return new PurgeEditor(
        ports.table().stores().purges(), ports.wall(), PurgeEditor.lifetime(ports.own().config()));
  }

  /** Reads the replicas' settings. */
  public static PurgePreviewQuery preview(
      InstallationPorts ports, PurgeRange range, Duration scanTime) {
    return new PurgePreviewQuery(
        new WrittenRangeScan(
            ports.cluster(), SettingsTimeline.require(ports.table(), ports.own()), ports.wall()),
        PendingWiring.interactiveQuery(ports),
        ports.table(),
        range,
        scanTime);
  }
}
