package io.delayline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Fault.Call;
import io.delayline.local.drill.Fault.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RequestBreakpointTest {
  private static final Duration SOON = Duration.ofMillis(1);
  private static final Call MOVE = new Call("PutItem", Map.of(), "{\"cursor#1\"}".getBytes(UTF_8));
  private static final Call READ = new Call("Query", Map.of(), new byte[0]);
  private static final Call WRITE = new Call("BatchWriteItem", Map.of(), new byte[0]);

  @Test
  void ignoresACursorMoveOverEmptySeconds() throws InterruptedException {
    RequestBreakpoint breakpoint = RequestBreakpoint.forPromoter();
    Fault fault = breakpoint.faultFor("relay-1");
    assertForwarded(fault, READ, "{\"Items\":[]}");
    assertForwarded(fault, MOVE, "{}");
    assertThatThrownBy(() -> breakpoint.await(SOON)).isInstanceOf(AssertionError.class);
  }

  @Test
  void blocksOnlyTheReplicaThatPromotedRows() throws InterruptedException {
    RequestBreakpoint breakpoint = RequestBreakpoint.forPromoter();
    assertForwarded(breakpoint.faultFor("relay-2"), MOVE, "{}");
    Fault fault = breakpoint.faultFor("relay-1");
    assertForwarded(fault, READ, "{\"Items\":[{\"bundle\":1}]}");
    assertForwarded(fault, READ, "{\"Items\":[]}");
    Thread held = startBlockedRequest(fault, MOVE);
    assertThat(breakpoint.await(Duration.ofSeconds(10))).isEqualTo("relay-1");
    release(held);
    assertForwarded(breakpoint.faultFor("relay-3"), WRITE, "{}");
  }

  @Test
  void blocksBeforeOrAfterTheRequestTakesEffect() throws InterruptedException {
    assertThat(effects(RequestBreakpoint.before("BatchWriteItem"))).isZero();
    assertThat(effects(RequestBreakpoint.after("BatchWriteItem"))).isEqualTo(1);
  }

  @Test
  void blocksTheLaterRequestsOfTheSameReplica() throws InterruptedException {
    RequestBreakpoint breakpoint = RequestBreakpoint.after("BatchWriteItem");
    Fault fault = breakpoint.faultFor("relay-1");
    Thread held = startBlockedRequest(fault, WRITE);
    breakpoint.await(Duration.ofSeconds(10));
    release(held);

    for (Call later : List.of(WRITE, READ)) {
      Thread.currentThread().interrupt(); // ends a blocked request at once
      try {
        assertInterrupted(() -> fault.answer(later, any -> reply("{}")));
      } finally {
        var _ = Thread.interrupted();
      }
    }
    assertForwarded(breakpoint.faultFor("relay-2"), WRITE, "{}");
  }

  private static int effects(RequestBreakpoint breakpoint) throws InterruptedException {
    int[] effects = {0};
    Fault fault = breakpoint.faultFor("relay-1");
    Thread held =
        Thread.ofVirtual()
            .start(() ->
                assertInterrupted(() ->
                    fault.answer(
                        WRITE,
                        call -> {
                          effects[0]++;
                          return reply("{}");
                        })));
    breakpoint.await(Duration.ofSeconds(10));
    release(held);
    return effects[0];
  }

  private static Thread startBlockedRequest(Fault fault, Call call) {
    return Thread.ofVirtual()
        .start(() -> assertInterrupted(() -> fault.answer(call, any -> reply("{}"))));
  }

  private static void release(Thread held) throws InterruptedException {
    held.interrupt();
    held.join();
  }

  private interface InterruptibleAction {
    void run() throws InterruptedException;
  }

  private static void assertInterrupted(InterruptibleAction step) {
    assertThatThrownBy(step::run).isInstanceOf(InterruptedException.class);
  }

  private static void assertForwarded(Fault fault, Call call, String answer)
      throws InterruptedException {
    assertThat(fault.answer(call, any -> reply(answer)).text()).isEqualTo(answer);
  }

  private static Reply reply(String body) {
    return new Reply(200, Map.of(), body.getBytes(UTF_8));
  }
}
