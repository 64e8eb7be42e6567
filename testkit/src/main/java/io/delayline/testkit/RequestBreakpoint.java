package io.delayline.testkit;

import io.delayline.local.drill.Fault;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Blocks the first matching AWS request from any replica indefinitely, so that a test can kill that
 * replica at an exact step of a protocol. That replica's later requests are blocked too, or it
 * would time out and complete the step before a slow test kills it.
 */
public final class RequestBreakpoint {
  private final String action;
  private final String requestText;
  private final String priorResponseText;
  private final boolean hasEffect;
  private final AtomicReference<@Nullable String> blockedReplica = new AtomicReference<>();
  private final CountDownLatch hit = new CountDownLatch(1);

  private RequestBreakpoint(
      String action, String requestText, String priorResponseText, boolean hasEffect) {
    this.action = action;
    this.requestText = requestText;
    this.priorResponseText = priorResponseText;
    this.hasEffect = hasEffect;
  }

  /** Blocks the request before it is forwarded. */
  public static RequestBreakpoint before(String action) {
    return new RequestBreakpoint(action, "", "", false);
  }

  /** Blocks the request after it takes effect, withholding the response. */
  public static RequestBreakpoint after(String action) {
    return new RequestBreakpoint(action, "", "", true);
  }

  /** Matches only requests whose body contains this text. */
  public RequestBreakpoint withBody(String text) {
    return new RequestBreakpoint(action, text, priorResponseText, hasEffect);
  }

  /** Matches only a replica's first such request after a response that contained this text. */
  public RequestBreakpoint afterResponse(String text) {
    return new RequestBreakpoint(action, requestText, text, hasEffect);
  }

  /**
   * A promoter has enqueued a page and is about to advance its cursor. The page must contain rows,
   * because cursors also advance over empty seconds.
   */
  public static RequestBreakpoint forPromoter() {
    return before("PutItem").withBody("\"cursor#").afterResponse("\"bundle\"");
  }

  /** Returns the fault to install in this replica's proxy. */
  public Fault faultFor(String replica) {
    AtomicBoolean ready = new AtomicBoolean(priorResponseText.isEmpty());
    return (call, api) -> {
      if (replica.equals(blockedReplica.get())) {
        blockForever();
      }
      boolean wanted = matches(call);
      if (wanted && ready.get() && blockedReplica.compareAndSet(null, replica)) {
        if (hasEffect) {
          api.answer(call);
        }
        hit.countDown();
        blockForever();
      }
      Fault.Reply reply = api.answer(call);
      if (!priorResponseText.isEmpty() && (wanted || reply.text().contains(priorResponseText))) {
        ready.set(!wanted);
      }
      return reply;
    };
  }

  private static void blockForever() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  private boolean matches(Fault.Call call) {
    return call.action().equals(action) && call.text().contains(requestText);
  }

  /** Waits until a request is blocked and returns the name of its replica. */
  public String await(Duration timeout) {
    if (!isHitWithin(timeout)) {
      throw new AssertionError("No replica sent a matching request within " + timeout);
    }
    return String.valueOf(blockedReplica.get());
  }

  /** Waits until a request is blocked, and returns false if none is by the timeout. */
  public boolean isHitWithin(Duration timeout) {
    try {
      return hit.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("Interrupted", e);
    }
  }
}
