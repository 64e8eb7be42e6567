package io.delayline.loadtest.recovery;

import io.delayline.local.drill.Fault;
import java.util.Map;
import java.util.TreeMap;

/** Counts AWS calls, and the bytes of their responses, which show a scan better. Thread-safe. */
final class CallCounter implements Fault {
  private final Map<String, Long> calls = new TreeMap<>();
  private long responseBytes;

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    Reply reply = api.answer(call);
    synchronized (this) {
      calls.merge(call.action(), 1L, Long::sum);
      responseBytes += reply.body().length;
    }
    return reply;
  }

  synchronized long total() {
    return calls.values().stream().mapToLong(Long::longValue).sum();
  }

  synchronized long responseBytes() {
    return responseBytes;
  }

  synchronized Map<String, Long> byAction() {
    return new TreeMap<>(calls);
  }
}
