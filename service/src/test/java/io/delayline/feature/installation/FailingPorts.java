package io.delayline.feature.installation;

import io.delayline.Fuzz;
import io.delayline.feature.backlog.BacklogStore;
import io.delayline.feature.journal.JournalStore;
import io.delayline.feature.purge.PurgeStore;
import io.delayline.feature.requests.marker.MarkerStore;
import io.delayline.feature.requests.series.SeriesStore;
import io.delayline.model.CallRefusedException;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.checkpoint.CheckpointStore;
import io.delayline.relay.park.ParkedStore;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Makes the calls of an installation's ports fail. A failure depends only on the seed, the call and
 * the time, so the order of concurrent readings does not change a run.
 */
final class FailingPorts {
  private final InstantSource wall;
  private final long seed;
  private final double shareOfMethods;
  private final double shareOfCalls;
  private final Instant from;
  private final Instant until;
  private final boolean refuses;

  /**
   * @param refuses whether calls are denied, instead of failing transiently
   */
  FailingPorts(
      Random random, InstantSource wall, Duration start, Duration length, boolean refuses) {
    this.wall = wall;
    this.seed = random.nextLong();
    this.shareOfMethods = Fuzz.pick(random, 0.1, 0.3, 1.0);
    this.shareOfCalls = Fuzz.pick(random, 0.05, 0.5, 1.0);
    this.from = wall.instant().plus(start);
    this.until = from.plus(length);
    this.refuses = refuses;
  }

  Installation around(Installation own) {
    return new Installation(
        own.settings(),
        own.groupId(),
        around(own.table()),
        around(ConsumerGroups.class, own.groups()),
        around(QueueOwners.class, own.queues()),
        name -> {
          maybeFail("openTable", name);
          return own.otherTables().apply(name).map(this::around);
        });
  }

  private InstallationTable around(InstallationTable table) {
    return new InstallationTable(
        table.name(),
        () -> {
          maybeFail("describeTable", table.name());
          return table.createdAt().get();
        },
        around(JournalStore.class, table.journal()),
        around(MarkerStore.class, table.markers()),
        around(CheckpointStore.class, table.checkpoints()),
        around(BacklogStore.class, table.backlog()),
        around(ParkedStore.class, table.rows()),
        around(SeriesStore.class, table.series()),
        around(PurgeStore.class, table.purges()),
        table.parser());
  }

  private <T> T around(Class<T> type, T port) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (_, method, arguments) -> {
              maybeFail(type.getSimpleName() + method.getName(), Arrays.toString(arguments));
              return method.invoke(port, arguments);
            }));
  }

  private void maybeFail(String method, String arguments) {
    Instant now = wall.instant();
    if (!now.isBefore(from)
        && now.isBefore(until)
        && draw(method) < shareOfMethods
        && draw(method + arguments + now) < shareOfCalls) {
      throw refuses ? new CallRefusedException(method) : new ServiceUnavailableException(method);
    }
  }

  private double draw(String subject) {
    return new SplittableRandom(seed + subject.hashCode()).nextDouble();
  }
}
