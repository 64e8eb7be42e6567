package io.delayline.ops.wiring;

import io.delayline.ops.action.smoke.SmokeRunner;
import io.delayline.ops.query.watch.TopicWatcher;
import io.delayline.ops.source.Cluster;
import io.delayline.ops.source.TopicFollower;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Builds what watches records arrive. */
public final class WatchWiring {
  private WatchWiring() {}

  /** See {@link Cluster#follow}. */
  public static TopicWatcher watcher(InstallationPorts ports, String topic, boolean fromBeginning) {
    TopicFollower follower = ports.cluster().follow(List.of(topic), fromBeginning);
    return new TopicWatcher(follower, ports.readSettings().deadLetterTopics());
  }

  /** See {@link Cluster#followWithNewTopics}. */
  public static TopicWatcher withNewTopics(
      InstallationPorts ports, Collection<String> topics, Consumer<String> warnings) {
    Set<String> deadLetterTopics = ports.readSettings().deadLetterTopics();
    return new TopicWatcher(
        ports.cluster().followWithNewTopics(topics, warnings), deadLetterTopics);
  }

  public static SmokeRunner smokeRunner(InstallationPorts ports, SmokeRunner.Options options) {
    return new SmokeRunner(
        ports.own().config(),
        ports::readSettings,
        ports.cluster(),
        ports.table(),
        ports.wall(),
        options);
  }
}
