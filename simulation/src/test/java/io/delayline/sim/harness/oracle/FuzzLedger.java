package io.delayline.sim.harness.oracle;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.delayline.codec.BundleBase64;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.model.DeadLetter;
import io.delayline.model.DelayedMessage;
import io.delayline.model.Header;
import io.delayline.model.RejectReason;
import io.delayline.model.SourceRecord;
import io.delayline.sim.harness.engine.EventScheduler;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Accounts for fuzzed inputs by their full content, because they have no reliable id. Each must end
 * up exactly once on a target, in a dead letter or in storage.
 */
public final class FuzzLedger {
  private final EventScheduler scheduler;
  private final Map<String, Integer> balance = new TreeMap<>();
  private final Map<String, Integer> allowedDuplicates = new TreeMap<>();
  private final List<String> violations = new ArrayList<>();
  private int expected;
  private int appended;
  private int rejected;

  FuzzLedger(EventScheduler scheduler) {
    this.scheduler = scheduler;
  }

  /** Whether this is a fuzz run, which bypasses {@link SimLedger}. */
  public boolean isActive() {
    return expected > 0;
  }

  public void expect(SourceRecord record) {
    expect(text(record));
  }

  /** Expects bytes that this version cannot decode as a bundle. */
  public void expect(byte[] content) {
    expect(text(content));
  }

  private void expect(String content) {
    expected++;
    balance.merge(content, 1, Integer::sum);
  }

  void appended(DelayedMessage message) {
    appended++;
    if (message.due().isAfter(scheduler.instant())) {
      violations.add("early: " + message.id());
    }
    if (!List.of("t0", "t1", "t2").contains(message.target().topic())) {
      violations.add("not allowed: " + message.target());
    }
    found(message);
  }

  void rejected(DeadLetter letter) {
    rejected++;
    byte[] value = letter.value();
    boolean stored =
        letter.origin().startsWith("delay-queue-") || letter.origin().startsWith("table-");
    if (stored && letter.rejection().reason() == RejectReason.UNREADABLE && value != null) {
      found(value);
    } else {
      accountFor(text(letter.origin(), letter.key(), value, letter.headers()));
    }
  }

  /** Accounts for a message that was delivered or is not yet due. */
  public void found(DelayedMessage message) {
    accountFor(text(message.source()));
  }

  /** Allows one duplicate, as for a late write that was also promoted. */
  void allowDuplicate(DelayedMessage message) {
    allowedDuplicates.merge(text(message.source()), 1, Integer::sum);
  }

  /** Allows one duplicate of bytes that this version cannot decode as a bundle. */
  void allowDuplicate(byte[] content) {
    allowedDuplicates.merge(text(content), 1, Integer::sum);
  }

  /** Accounts for bytes that were dead-lettered or kept for a newer version. */
  public void found(byte[] content) {
    accountFor(text(content));
  }

  private void accountFor(String content) {
    balance.merge(content, -1, Integer::sum);
  }

  /** Includes every input that was found more or less often than expected. */
  public List<String> violations() {
    List<String> all = new ArrayList<>(violations);
    balance.forEach((content, left) -> {
      if (left > 0 || -left > allowedDuplicates.getOrDefault(content, 0)) {
        all.add((left > 0 ? "lost: " : "unexpected output: ") + left + " x " + content);
      }
    });
    return all;
  }

  public int appendedCount() {
    return appended;
  }

  public int rejectedCount() {
    return rejected;
  }

  private static String text(SourceRecord record) {
    return text(record.origin().toString(), record.key(), record.value(), record.headers());
  }

  private static String text(
      String origin, byte @Nullable [] key, byte @Nullable [] value, List<Header> headers) {
    StringBuilder text = new StringBuilder(origin + Arrays.toString(key) + Arrays.toString(value));
    headers.forEach(header -> text.append(header.name()).append(Arrays.toString(header.value())));
    return text.toString();
  }

  /** The same for a bundle and for its text form. */
  private static String text(byte[] content) {
    try {
      return Arrays.toString(BundleBase64.parse(new String(content, UTF_8)).bytes());
    } catch (UnreadableBundleException e) {
      return Arrays.toString(content);
    }
  }
}
