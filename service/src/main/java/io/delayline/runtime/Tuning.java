package io.delayline.runtime;

import java.time.Duration;

/**
 * The concurrency limits, batching times and memory shares of a replica. The stage factories apply
 * them, and the capacity model computes with them.
 */
public final class Tuning {
  // Drain

  /** Concurrent long polls. Each returns up to ten bundles of hundreds of records. */
  public static final int RECEIVERS = 2;

  /** Further receivers that poll only during a backlog: 1,500 calls per second at 20 ms each. */
  public static final int STANDBY_RECEIVERS = 30;

  /** Time beyond the delivery timeout to notice the result of a send and settle it. */
  public static final Duration SEND_MARGIN = Duration.ofSeconds(1);

  /** How long completed bundles wait for the rest of their batch, to share one SQS call. */
  public static final Duration DELETE_LINGER = Duration.ofMillis(20);

  /** How long they then wait for the bundles of other receives, unless the call is full. */
  public static final Duration SHARED_DELETE_LINGER = Duration.ofMillis(80);

  /** Concurrent deletes per queue: 8,000 bundles per second at 20 ms per call. */
  public static final int DELETE_CALLS = 16;

  /** Concurrent visibility changes per queue, which renew or release leases. */
  public static final int RENEWAL_CALLS = 16;

  /** A large burst becomes visible at this many records per second, which a replica can receive. */
  public static final int PREFETCH_RECORDS_PER_SECOND = 20_000;

  /** The most that its bundles become visible early. Waiting longer costs more lease renewals. */
  public static final int MAX_PREFETCH_SECONDS = 15;

  /** The heap that a lease and its receipt handle add to a prefetched bundle. */
  private static final int PREFETCH_OVERHEAD_BYTES = 1_024;

  // Intake

  /** Concurrent parking batches: 30,000 rows per second, at 25 rows per two calls of 20 ms. */
  public static final int PARKING_CALLS = 48;

  /** Concurrent sends of each short-delay pool: 8,000 bundles per second at 20 ms per call. */
  public static final int QUEUE_CALLS = 16;

  /** Concurrent overflow sends: fewer, because they compete with urgent calls to the queue. */
  public static final int OVERFLOW_CALLS = 8;

  /** Concurrent calls of each of these pools at first, and while its service is slow. */
  public static final int MIN_POOL_CALLS = 2;

  /**
   * Request bytes in flight at which a pool starts no further call. Many large requests would share
   * the network until they time out, and retrying a timed-out send can create duplicates.
   */
  public static final int POOL_BYTES = 3 << 20;

  /**
   * The linger for records due soon. Even those just beyond the lead time have a second to spare.
   */
  public static final Duration SHORT_LINGER = Duration.ofMillis(100);

  /** The linger for all other records. Fuller batches save calls and billed units. */
  public static final Duration LONG_LINGER = Duration.ofSeconds(1);

  /**
   * Long delays are flushed early when they amount to half of the parking slots. Otherwise
   * lingering records alone would fill the slots and cause overflow while the table is idle.
   */
  public static final int EARLY_FLUSH_DIVISOR = 2;

  /** Backlog counts are buffered for their delay divided by this. */
  public static final int BACKLOG_FLUSH_DIVISOR = 100;

  /** One early write of counts is allowed per interval: about 0.33 USD a month. */
  public static final Duration BACKLOG_EARLY_WRITE_INTERVAL = Duration.ofSeconds(5);

  // Promotion

  /** Records waiting to be parked may use the intake budget divided by this. */
  public static final int PARKING_BUDGET_DIVISOR = 3;

  public static final Duration ROW_DELETE_INTERVAL = Duration.ofSeconds(1);

  /** With the regular loop, they delete 5,000 rows per second at 20 ms per call. */
  public static final int STANDBY_ROW_DELETERS = 3;

  /**
   * Low enough to cost almost nothing when idle. Operators raise it with {@code delayline shards}.
   */
  public static final int INITIAL_SHARDS = 4;

  /** The limits of one promoted page: enough for a few full calls to the queue. */
  public static final int PAGE_ROWS = 100;

  public static final int PAGE_BYTES = 512 * 1024;

  // Large records

  /** Large records stored concurrently: at 20 ms per chunk, more than a table's write quota. */
  public static final int PAYLOAD_WRITERS = 4;

  /** Loaded payloads may use the drain budget divided by this, and so may large inline ones. */
  public static final int PAYLOAD_BUDGET_DIVISOR = 4;

  /** Ten chunks per second use 4,000 write units, the capacity of a new on-demand table. */
  public static final Duration CHUNK_DELETE_INTERVAL = Duration.ofMillis(100);

  public static final Duration CHUNK_DELETE_RETRY_DELAY = Duration.ofSeconds(5);

  // Cancellation and events

  /** Concurrent cancel marker queries. Catching up needs one for each second of an outage. */
  public static final int MARKER_READS = 16;

  /** Concurrent cancel requests, each of which makes several sequential calls. */
  public static final int MARKER_WRITES = 64;

  /** Concurrent id index calls: 3,000 cancels by id per second, at two calls of 20 ms each. */
  public static final int INDEX_CALLS = 128;

  /** The linger for index entries. It is short, because a request may be urgent without a sign. */
  public static final Duration INDEX_LINGER = Duration.ofMillis(70);

  /** The linger for the markers of requests by id, whose due times are known. */
  public static final Duration MARKER_LINGER = Duration.ofMillis(200);

  /** Concurrent marker writes or id index calls at first, and while DynamoDB is slow. */
  static final int MIN_BULK_CALLS = 4;

  /** Concurrent claims of occurrences: 6,400 per second at 20 ms per call. */
  public static final int SERIES_CALLS = 128;

  /** Occurrences that wait for their claim may use the drain budget divided by this. */
  public static final int CLAIM_BUDGET_DIVISOR = 3;

  /** One is enough, because the event producer rarely blocks. */
  public static final int EVENT_SENDERS = 1;

  // S3 tier

  /** The most memory for decoded slices: 45,000 records of 1 KB. */
  public static final long MAX_SLICE_MEMORY = 64 << 20;

  /** The most memory for one slice. Also keeps it below the decoder's limit of 10,000 messages. */
  public static final long SLICE_FOOTPRINT = 2 << 20;

  /** The most memory for one object, and for the records of slices that are encoded at once. */
  public static final long OBJECT_FOOTPRINT = 8 << 20;

  /**
   * The most memory for a message of one window's slices: a full bundle for each of its seconds.
   */
  public static final long WINDOW_FOOTPRINT = 16 << 20;

  /** Bounds the S3 reads of one message. */
  public static final int MESSAGE_SLICES = 1_000;

  /** A message of slices up to this size is limited by their number, and not by memory. */
  public static final long SMALL_SLICE_FOOTPRINT = WINDOW_FOOTPRINT / MESSAGE_SLICES;

  private Tuning() {}

  /** The memory for prefetched bundles. The last quarter of the drain's is for their records. */
  public static long prefetchBytes(long drainBytes) {
    return drainBytes / 4 * 3;
  }

  /** The heap that a prefetched bundle uses while it is encoded. */
  public static long prefetchFootprint(long encodedBytes) {
    return encodedBytes + PREFETCH_OVERHEAD_BYTES;
  }
}
