package io.delayline.sim.harness.oracle;

import io.delayline.model.DeadLetter;
import io.delayline.model.Header;
import io.delayline.model.HeaderNames;
import io.delayline.model.RecordOrigin;
import io.delayline.model.RejectReason;
import io.delayline.relay.delivery.TopicMetadataLookup;
import io.delayline.sim.harness.SimEnvironment;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Accepts a dead letter only if the run has given its record the cause that
 * docs/developer/headers.md lists for its reason. Any other dead letter is a record that its target
 * never gets.
 */
public final class DeadLetterOracle {
  private final SimEnvironment env;
  private final Set<String> refusingTargets = new HashSet<>();
  private final Set<RejectReason> expected = EnumSet.noneOf(RejectReason.class);
  private final List<SimLedger.TrackedRecord> refused = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();

  public DeadLetterOracle(SimEnvironment env) {
    this.env = env;
  }

  /** Declares a cause that the simulator cannot see, such as a bad header or a damaged item. */
  public void expect(RejectReason reason) {
    expected.add(reason);
  }

  /** The broker has rejected or denied a send to this target. */
  public void refusedBy(String target) {
    refusingTargets.add(target);
  }

  /** Makes the dead-letter topic refuse this record, as it does one that is too large. */
  public void refuse(SimLedger.TrackedRecord record) {
    refused.add(record);
  }

  public boolean refuses(DeadLetter letter) {
    return refused.stream()
        .map(it -> new RecordOrigin(it.partition.topic(), it.partition.partition(), it.offset))
        .anyMatch(origin -> origin.toString().equals(letter.origin()));
  }

  public void check(DeadLetter letter) {
    if (!env.ledger().fuzzLedger().isActive() && !hasCause(letter)) {
      violations.add(
          "lost: %s is a dead letter without a cause: %s"
              .formatted(letter.origin(), letter.rejection()));
    }
  }

  private boolean hasCause(DeadLetter letter) {
    Optional<String> target = Header.lastText(letter.headers(), HeaderNames.TOPIC);
    Optional<Integer> partitions = target.map(env.targetTopics()::partitions);
    RejectReason reason = letter.rejection().reason();
    return expected.contains(reason)
        || switch (reason) {
          case MISSING_TARGET -> target.isEmpty();
          case TARGET_UNKNOWN -> partitions.equals(Optional.of(TopicMetadataLookup.MISSING));
          case TARGET_REFUSED ->
              target.filter(refusingTargets::contains).isPresent()
                  || partitions.equals(Optional.of(TopicMetadataLookup.UNAUTHORIZED));
          // RetryingConsumer checks the number of retries.
          case RETRIES_EXHAUSTED ->
              Header.lastText(letter.headers(), HeaderNames.RETRY).isPresent();
          case ORDER_UNKNOWN -> env.requests().hasCloseRequest(letter);
          default -> false;
        };
  }

  public List<String> violations() {
    return violations;
  }
}
