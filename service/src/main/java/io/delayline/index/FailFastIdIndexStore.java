package io.delayline.index;

import io.delayline.model.DelayedMessage;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.runtime.CircuitBreaker;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Puts a circuit breaker in front of the id index. Records that queue for a call occupy intake's
 * memory budget, whereas those that have failed can be evicted.
 */
public record FailFastIdIndexStore(IdIndexStore delegate, CircuitBreaker breaker)
    implements IdIndexStore {
  @Override
  public void put(IndexEntry entry, Instant expiresAt) {
    run(() -> delegate.put(entry, expiresAt));
  }

  /** A batch counts as a failure only if none of its entries was written. */
  @Override
  public List<SendOutcome> putAll(List<ExpiringEntry> entries) {
    try {
      return call(() -> {
        List<SendOutcome> outcomes = delegate.putAll(entries);
        if (!outcomes.contains(SendOutcome.ACKNOWLEDGED)) {
          throw new ServiceUnavailableException("no entry of the batch was written");
        }
        return outcomes;
      });
    } catch (ServiceUnavailableException e) {
      return Collections.nCopies(
          entries.size(), SendOutcome.unknownOutcome(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public List<IndexEntry> entriesOf(IndexKey key, int limit) {
    return call(() -> delegate.entriesOf(key, limit));
  }

  @Override
  public Optional<IndexEntry> earliest(IndexRange range) {
    return call(() -> delegate.earliest(range));
  }

  @Override
  public List<IndexEntry> latest(IndexRange range, int limit) {
    return call(() -> delegate.latest(range, limit));
  }

  @Override
  public Optional<SeriesState> claim(
      IndexEntry definition, Instant due, String token, Instant now) {
    return call(() -> delegate.claim(definition, due, token, now));
  }

  @Override
  public Optional<SeriesState> end(IndexEntry definition, Instant endsAt, Instant expiresAt) {
    return call(() -> delegate.end(definition, endsAt, expiresAt));
  }

  @Override
  public void startAfter(IndexEntry definition, Instant due) {
    run(() -> delegate.startAfter(definition, due));
  }

  @Override
  public Optional<SeriesState> state(IndexEntry definition) {
    return call(() -> delegate.state(definition));
  }

  @Override
  public List<SeriesState> states(IndexRange range, int limit) {
    return call(() -> delegate.states(range, limit));
  }

  @Override
  public List<IndexEntry> list(Optional<String> topic, Optional<IndexEntry> after, int limit) {
    return call(() -> delegate.list(topic, after, limit));
  }

  @Override
  public List<IndexEntry> listShard(int shard, Optional<IndexEntry> after, int limit) {
    return call(() -> delegate.listShard(shard, after, limit));
  }

  @Override
  public void putDefinition(DelayedMessage occurrence) {
    run(() -> delegate.putDefinition(occurrence));
  }

  @Override
  public Optional<DelayedMessage> definition(IndexEntry definition) {
    return call(() -> delegate.definition(definition));
  }

  @Override
  public boolean hasStoredDefinitions() {
    return call(delegate::hasStoredDefinitions);
  }

  @Override
  public boolean markContinued(SeriesState seen, Instant now) {
    return call(() -> delegate.markContinued(seen, now));
  }

  private void run(Runnable call) {
    var _ =
        call(() -> {
          call.run();
          return true;
        });
  }

  private <T> T call(Supplier<T> call) {
    CircuitBreaker.CallPermit permit =
        breaker
            .tryAcquire()
            .orElseThrow(() ->
                new ServiceUnavailableException("DynamoDB is unavailable (circuit breaker open)"));
    Runnable report = permit::onFastFailure;
    try {
      T result = call.get();
      report = permit::onSuccess;
      return result;
    } finally {
      report.run();
    }
  }
}
