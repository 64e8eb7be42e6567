package io.delayline.runtime;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.concurrent.Callable;

/** Counts the heap that an action allocates on the calling thread. */
public final class Allocations {
  private Allocations() {}

  public static long of(Callable<?> action) throws Exception {
    var threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    long before = threads.getCurrentThreadAllocatedBytes();
    action.call();
    return threads.getCurrentThreadAllocatedBytes() - before;
  }
}
