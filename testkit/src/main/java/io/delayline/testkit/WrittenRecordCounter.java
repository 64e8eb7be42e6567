package io.delayline.testkit;

import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.codec.BundleBase64;
import io.delayline.codec.BundleCodec;
import io.delayline.codec.NewerBundleVersionException;
import io.delayline.codec.SliceReferenceCodec;
import io.delayline.codec.UnreadableBundleException;
import io.delayline.local.drill.AwsBatchRequest;
import io.delayline.local.drill.Fault;
import io.delayline.model.Bundle;
import io.delayline.model.SliceReference;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Forwards all requests and counts the records that they write to the delay queue or the table.
 * Unlike a replica's metrics, the count survives when the replica is killed.
 */
public final class WrittenRecordCounter implements Fault {
  private final BundleCodec codec = new BundleCodec();
  private final List<TrackedWrite> calls = new ArrayList<>();

  /** A request, which may take effect at any time before its response. */
  private static final class TrackedWrite {
    private final int records;
    private OptionalLong completedNanos = OptionalLong.empty();

    TrackedWrite(int records) {
      this.records = records;
    }
  }

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    TrackedWrite sent = new TrackedWrite(records(call));
    synchronized (this) {
      calls.add(sent);
    }
    Reply reply = api.answer(call);
    synchronized (this) {
      sent.completedNanos = OptionalLong.of(System.nanoTime());
    }
    return reply;
  }

  /** Counts the records of requests that had not completed at this {@link System#nanoTime}. */
  public synchronized int since(long nanos) {
    return calls.stream()
        .filter(call -> call.completedNanos.stream().allMatch(at -> at - nanos > 0))
        .mapToInt(call -> call.records)
        .sum();
  }

  private int records(Call call) {
    int records = 0;
    if (AwsBatchRequest.isBatch(call)) {
      for (JsonNode entry : new AwsBatchRequest(call).entries()) {
        records += records(entry.path("MessageBody"));
        records += records(entry.at("/PutRequest/Item/bundle/B"));
      }
    }
    return records;
  }

  /** Counts the records in a Base64 bundle; 0 for a missing node. */
  private int records(JsonNode bundle) {
    if (bundle.isMissingNode()) {
      return 0;
    }
    try {
      Bundle parsed = BundleBase64.parse(bundle.asText());
      return parsed.isReference()
          ? SliceReferenceCodec.decode(parsed).stream().mapToInt(SliceReference::count).sum()
          : codec.decode(parsed).size();
    } catch (UnreadableBundleException | NewerBundleVersionException e) {
      throw new IllegalStateException("The relay sent a bundle that cannot be decoded", e);
    }
  }
}
