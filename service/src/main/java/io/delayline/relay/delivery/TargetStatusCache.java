package io.delayline.relay.delivery;

import io.delayline.model.DeliveryTarget;
import io.delayline.runtime.CircuitBreaker;
import io.delayline.runtime.RateLimitedLogger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Caches the metadata of target topics. Lookups run on the executor and delay only the messages
 * that need their result. Cached metadata is good enough to send or postpone a message. A rejection
 * is final, so it requires {@link #confirm}. Thread-safe.
 */
public final class TargetStatusCache {

  /** How long the metadata of a missing, unauthorized or failing topic is cached. */
  static final Duration RECHECK = Duration.ofSeconds(1);

  /** The same for {@link #peek}, where a cache miss costs reading a large record from DynamoDB. */
  private static final Duration RECHECK_BEFORE_LOAD = Duration.ofSeconds(5);

  /** Producers choose the topic names, so the cache evicts the least recently used beyond this. */
  private static final int MAX_TOPICS = 10_000;

  /**
   * Missing and denied topics share this many rate limits, so one does not hide the others in the
   * log.
   */
  private static final int WARNING_SLOTS = 64;

  /** The result of a metadata lookup. */
  sealed interface TopicStatus {
    /** The topic exists. Each partition has its own circuit breaker. */
    record Present(int partitions, ConcurrentMap<Integer, CircuitBreaker> breakers)
        implements TopicStatus {
      CircuitBreaker breaker(int partition) {
        return breakers.computeIfAbsent(partition, _ -> new CircuitBreaker());
      }

      boolean contains(DeliveryTarget target) {
        Integer partition = target.partition();
        return partition == null || partition < partitions;
      }
    }

    record Missing() implements TopicStatus {}

    /** The broker denied a lookup or a send. The topic may or may not exist. */
    record Unauthorized() implements TopicStatus {}

    /** The lookup failed. Never cached. */
    record LookupFailed(String reason) implements TopicStatus {}
  }

  /** Guarded by {@code known}. */
  private static final class CachedTopic {
    final String name;

    /** Callers of {@link #resolve}. Not empty exactly while their lookup runs. */
    final List<Consumer<TopicStatus>> waiting = new ArrayList<>();

    /** Callers of {@link #confirm} whose lookup has not started. */
    final List<Consumer<TopicStatus>> unconfirmed = new ArrayList<>();

    @Nullable TopicStatus status;
    long fetchedAtNanos;
    boolean suspect;
    boolean confirming;

    CachedTopic(String name) {
      this.name = name;
    }
  }

  private final TopicMetadataLookup topics;
  private final Executor executor;
  private final LongSupplier nanos;
  private final RateLimitedLogger warnings;

  /** The times of the first and the last of consecutive denials, in monotonic nanoseconds. */
  private record Denials(long first, long last) {
    /**
     * The longest gap between two denials that count as consecutive. Retries are up to 30 s apart,
     * but each replica of a large fleet sees only some of them.
     */
    private static final Duration MAX_GAP = Duration.ofMinutes(30);

    /** After a long gap, another replica may have delivered to the topic in between. */
    Denials followedBy(Denials next) {
      return next.first - last > MAX_GAP.toNanos() ? next : new Denials(first, next.last);
    }
  }

  /** Each topic's denials since its last acknowledged send. A subset of {@code known}. */
  private final Map<String, Denials> denials = new ConcurrentHashMap<>();

  private final Map<String, CachedTopic> known = new LinkedHashMap<>(16, 0.75f, true);

  public TargetStatusCache(
      TopicMetadataLookup topics,
      Executor executor,
      LongSupplier nanos,
      RateLimitedLogger warnings) {
    this.topics = topics;
    this.executor = executor;
    this.nanos = nanos;
    this.warnings = warnings;
  }

  /** Calls back exactly once: on this thread after a cache hit, otherwise after the lookup. */
  void resolve(DeliveryTarget target, Consumer<TopicStatus> callback) {
    TopicStatus status;
    CachedTopic topic;
    boolean start = false;
    synchronized (known) {
      topic = known.computeIfAbsent(target.topic(), CachedTopic::new);
      status = cached(topic, RECHECK);
      if (status == null) {
        start = topic.waiting.isEmpty();
        topic.waiting.add(callback);
      }
    }
    if (status != null) {
      callback.accept(status);
    } else if (start) {
      lookUp(
          topic,
          topics::partitions,
          found -> takeAll(topic.waiting).forEach(each -> each.accept(found)));
    }
  }

  /**
   * Calls back exactly once, with the result of a lookup that starts after this call. One such
   * lookup runs per topic, and the callers that arrive meanwhile share the next.
   */
  void confirm(DeliveryTarget target, Consumer<TopicStatus> callback) {
    CachedTopic topic;
    synchronized (known) {
      topic = known.computeIfAbsent(target.topic(), CachedTopic::new);
      topic.unconfirmed.add(callback);
      if (topic.confirming) {
        return;
      }
      topic.confirming = true;
    }
    confirmNext(topic);
  }

  /** Looks up a topic that has never been looked up. Runs the action if the topic exists. */
  void prefetch(DeliveryTarget target, Runnable ifPresent) {
    TopicStatus status;
    boolean unknown;
    synchronized (known) {
      CachedTopic topic = known.get(target.topic());
      unknown = topic == null;
      status = topic == null ? null : topic.status;
    }
    if (status instanceof TopicStatus.Present) {
      ifPresent.run();
    } else if (unknown) {
      resolve(
          target,
          found -> {
            if (found instanceof TopicStatus.Present) {
              ifPresent.run();
            }
          });
    }
  }

  /** Returns the unexpired cached status without starting a lookup. */
  Optional<TopicStatus> peek(DeliveryTarget target) {
    synchronized (known) {
      return Optional.ofNullable(known.get(target.topic()))
          .map(topic -> cached(topic, RECHECK_BEFORE_LOAD));
    }
  }

  /** Lets the cached status expire after {@link #RECHECK}. Called when a send fails. */
  void markSuspect(String name) {
    synchronized (known) {
      CachedTopic topic = known.get(name);
      if (topic != null) {
        topic.suspect = true;
      }
    }
  }

  /**
   * Records that the broker denied a send. The topic counts as unauthorized for {@link #RECHECK},
   * which spares the broker the records that would be denied next.
   */
  void markDenied(String name) {
    CachedTopic topic;
    synchronized (known) {
      topic = known.computeIfAbsent(name, CachedTopic::new);
    }
    store(topic, TopicMetadataLookup.UNAUTHORIZED);
  }

  /** Records that the broker acknowledged a send. */
  void markAuthorized(String name) {
    denials.remove(name);
  }

  /** The time since the first of the topic's current denials; zero if there is none. */
  Duration deniedFor(String name) {
    Denials current = denials.get(name);
    return current == null ? Duration.ZERO : Duration.ofNanos(nanos.getAsLong() - current.first());
  }

  private @Nullable TopicStatus cached(CachedTopic topic, Duration maxAge) {
    boolean expires = topic.suspect || !(topic.status instanceof TopicStatus.Present);
    return expires && nanos.getAsLong() - topic.fetchedAtNanos >= maxAge.toNanos()
        ? null
        : topic.status;
  }

  private void confirmNext(CachedTopic topic) {
    List<Consumer<TopicStatus>> callers;
    synchronized (known) {
      callers = takeAll(topic.unconfirmed);
      topic.confirming = !callers.isEmpty();
    }
    if (!callers.isEmpty()) {
      lookUp(
          topic,
          topics::confirmPartitions,
          found -> {
            confirmNext(topic);
            callers.forEach(each -> each.accept(found));
          });
    }
  }

  private List<Consumer<TopicStatus>> takeAll(List<Consumer<TopicStatus>> callers) {
    synchronized (known) {
      var taken = List.copyOf(callers);
      callers.clear();
      trim();
      return taken;
    }
  }

  private void lookUp(
      CachedTopic topic, ToIntFunction<String> partitions, Consumer<TopicStatus> callback) {
    try {
      executor.execute(() -> {
        TopicStatus found = new TopicStatus.LookupFailed("the metadata lookup failed");
        try {
          found = store(topic, partitions.applyAsInt(topic.name));
        } catch (RuntimeException e) {
          found = new TopicStatus.LookupFailed(String.valueOf(e.getMessage()));
        } finally {
          callback.accept(found); // also after an Error, or the callers would wait forever
        }
      });
    } catch (RejectedExecutionException e) {
      callback.accept(new TopicStatus.LookupFailed("stopping"));
    }
  }

  /** A topic that was recreated or resized gets new circuit breakers. */
  private TopicStatus store(CachedTopic topic, int partitions) {
    if (partitions == TopicMetadataLookup.MISSING) {
      warnings.log(
          "missing " + Math.floorMod(topic.name.hashCode(), WARNING_SLOTS),
          "Target topic %s does not exist. Its records are retried for DELAYLINE_TARGET_GRACE and then dead-lettered. Create the topic."
              .formatted(topic.name));
    } else if (partitions == TopicMetadataLookup.UNAUTHORIZED) {
      long now = nanos.getAsLong();
      denials.merge(topic.name, new Denials(now, now), Denials::followedBy);
      warnings.log(
          "denied " + Math.floorMod(topic.name.hashCode(), WARNING_SLOTS),
          "The relay is not authorized to write to target topic %s. Its records are retried for DELAYLINE_TARGET_GRACE and then dead-lettered. Grant Describe and Write on the topic."
              .formatted(topic.name));
    }
    synchronized (known) {
      TopicStatus found =
          switch (partitions) {
            case TopicMetadataLookup.MISSING -> new TopicStatus.Missing();
            case TopicMetadataLookup.UNAUTHORIZED -> new TopicStatus.Unauthorized();
            default ->
                topic.status instanceof TopicStatus.Present old && old.partitions() == partitions
                    ? old
                    : new TopicStatus.Present(partitions, new ConcurrentHashMap<>());
          };
      topic.status = found;
      topic.fetchedAtNanos = nanos.getAsLong();
      topic.suspect = false;
      return found;
    }
  }

  private void trim() {
    var eldest = known.values().iterator();
    while (known.size() > MAX_TOPICS && eldest.hasNext()) {
      CachedTopic topic = eldest.next();
      if (topic.waiting.isEmpty() && !topic.confirming) {
        eldest.remove();
        denials.remove(topic.name);
      }
    }
  }
}
