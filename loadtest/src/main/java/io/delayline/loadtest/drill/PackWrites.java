package io.delayline.loadtest.drill;

import io.delayline.local.drill.Fault;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Forwards all requests, and notes when a replica last wrote a pack to the cancel log. */
final class PackWrites implements Fault {
  private volatile @Nullable Instant last;

  @Override
  public Reply answer(Call call, Api api) throws InterruptedException {
    if (call.action().matches("PutItem|BatchWriteItem")) {
      String request = call.text();
      if (request.contains("\"cancellog1#") && request.contains("\"pack\"")) {
        last = Instant.now();
      }
    }
    return api.answer(call);
  }

  Optional<Instant> last() {
    return Optional.ofNullable(last);
  }
}
