package io.delayline.loadtest.deployment;

import io.delayline.local.Ports;
import io.delayline.local.World;
import io.delayline.testkit.TcpProxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds latency to every SQS and DynamoDB request of the relays that use {@link #environment()}, and
 * limits each receive to one to three messages, as SQS may. The proxies copy bytes without parsing
 * HTTP, because they share the CPU with the relay under test.
 */
public final class AwsLatencyProxies implements AutoCloseable {
  /** The latency that the relay's concurrency limits are sized for. */
  public static final Duration TYPICAL = Duration.ofMillis(20);

  private static final Pattern MAX_MESSAGES = Pattern.compile("\"MaxNumberOfMessages\":(\\d+)");

  /** Only sends are larger, and searching their bodies would waste CPU. */
  private static final int MAX_RECEIVE_REQUEST_BYTES = 4_096;

  private final TcpProxy sqs;
  private final TcpProxy dynamo;

  AwsLatencyProxies(World world) {
    this.sqs =
        TcpProxy.forPort(world.sqs().endpoint().getPort(), AwsLatencyProxies::shortenReceive);
    this.dynamo = TcpProxy.forPort(world.dynamo().endpoint().getPort());
  }

  /** Pads the smaller number with a space, so that the request keeps its length. */
  static byte[] shortenReceive(byte[] chunk) {
    if (chunk.length > MAX_RECEIVE_REQUEST_BYTES) {
      return chunk;
    }
    Matcher found = MAX_MESSAGES.matcher(new String(chunk, StandardCharsets.ISO_8859_1));
    if (found.find()) {
      int max =
          Math.min(Integer.parseInt(found.group(1)), ThreadLocalRandom.current().nextInt(1, 4));
      Arrays.fill(chunk, found.start(1), found.end(1), (byte) ' ');
      chunk[found.start(1)] = (byte) ('0' + max);
    }
    return chunk;
  }

  /** Applies to all later requests, including those on open connections. */
  public void set(Duration latency) {
    sqs.slow(latency);
    dynamo.slow(latency);
  }

  /** The environment variables that route a relay through the proxies. */
  public Map<String, String> environment() {
    return Map.of("AWS_ENDPOINT_URL_SQS", url(sqs), "AWS_ENDPOINT_URL_DYNAMODB", url(dynamo));
  }

  private static String url(TcpProxy proxy) {
    return "http://" + Ports.HOST + ":" + proxy.port();
  }

  @Override
  public void close() {
    sqs.close();
    dynamo.close();
  }
}
