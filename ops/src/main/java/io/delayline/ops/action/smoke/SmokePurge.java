package io.delayline.ops.action.smoke;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.purge.PurgeEditor;
import io.delayline.ops.base.terminal.TerminalText;
import io.delayline.ops.fact.topic.PurgeRange;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/**
 * The purge of a smoke test, which covers one millisecond of the smoke test's own topic. A smoke
 * test needs no access to AWS, so a table that cannot be written only skips this path.
 */
final class SmokePurge implements AutoCloseable {
  /** Removes the purge of a command that was killed. */
  private static final Duration LIFETIME = Duration.ofHours(2);

  private final Table table;
  private final InstantSource wall;
  private final String target;
  private Optional<String> id = Optional.empty();

  SmokePurge(Table table, InstantSource wall, String target) {
    this.table = table;
    this.wall = wall;
    this.target = target;
  }

  /** Any other topic can have users' messages with the same timestamp. */
  boolean isPossible() {
    boolean hasRegion = System.getProperty("aws.region", System.getenv("AWS_REGION")) != null;
    return target.equals(SmokeRunner.DEFAULT_TARGET)
        && hasRegion
        && succeeds("The purge path is skipped", () -> editor().list());
  }

  /** Returns whether the records with this timestamp are now purged. */
  boolean add(Instant written) {
    var range = new PurgeRange(target, written, written);
    return succeeds(
        "The purge path is skipped", () -> id = Optional.of(editor().add(range).purge().id()));
  }

  @Override
  public void close() {
    id.ifPresent(
        purge -> succeeds("The test's purge stays until it expires", () -> editor().undo(purge)));
  }

  private PurgeEditor editor() {
    return new PurgeEditor(table.stores().purges(), wall, LIFETIME);
  }

  private static boolean succeeds(String consequence, Runnable action) {
    try {
      action.run();
      return true;
    } catch (ConfigurationException | ServiceUnavailableException e) {
      System.err.println(
          TerminalText.line("warning  " + consequence + ". " + e.getMessage(), Integer.MAX_VALUE));
      return false;
    }
  }
}
