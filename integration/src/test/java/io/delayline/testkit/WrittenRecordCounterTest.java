package io.delayline.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.delayline.codec.BundleBase64;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.Fault.Call;
import io.delayline.local.drill.Fault.Reply;
import io.delayline.local.drill.InjectedBundles;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WrittenRecordCounterTest {
  private static final long BEFORE = System.nanoTime() - 1;
  private static final Reply REPLY = new Reply(200, Map.of(), new byte[0]);

  private static final String BUNDLE =
      BundleBase64.of(InjectedBundles.to("target", "delay", Instant.parse("2026-01-01T00:00:00Z")));

  private final WrittenRecordCounter counter = new WrittenRecordCounter();

  @Test
  void countsEnqueuedRecords() throws InterruptedException {
    String entry = "{\"MessageBody\":\"" + BUNDLE + "\"}";
    forward("AmazonSQS.SendMessageBatch", "{\"Entries\":[" + entry + "," + entry + "]}");
    assertThat(counter.since(BEFORE)).isEqualTo(2);
    assertThat(counter.since(System.nanoTime())).as("records pending after the response").isZero();
  }

  @Test
  void countsPutsButNotDeletes() throws InterruptedException {
    String put = "{\"PutRequest\":{\"Item\":{\"bundle\":{\"B\":\"" + BUNDLE + "\"}}}}";
    String delete = "{\"DeleteRequest\":{\"Key\":{}}}";
    forward(
        "DynamoDB_20120810.BatchWriteItem",
        "{\"RequestItems\":{\"table\":[" + put + "," + delete + "]}}");
    assertThat(counter.since(BEFORE)).isEqualTo(1);
  }

  private void forward(String target, String body) throws InterruptedException {
    Reply reply =
        counter.answer(
            call(target, body),
            call -> {
              assertThat(counter.since(System.nanoTime())).as("records in flight").isPositive();
              return REPLY;
            });
    assertThat(reply).isSameAs(REPLY);
  }

  @Test
  void forwardsOtherRequestsWithoutCounting() throws InterruptedException {
    assertThat(counter.answer(call("AmazonSQS.SendMessage", "{}"), call -> REPLY)).isSameAs(REPLY);
    assertThat(counter.since(BEFORE)).isZero();
  }

  private static Call call(String target, String body) {
    String action = target.substring(target.indexOf('.') + 1);
    return new Call(action, Map.of(AwsProxy.TARGET_HEADER, target), body.getBytes(UTF_8));
  }
}
