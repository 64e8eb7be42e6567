package io.delayline.ops.source.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.delayline.adapter.aws.dynamodb.RawTable;
import io.delayline.adapter.aws.dynamodb.ScannedItem;
import io.delayline.adapter.aws.dynamodb.TableAttributes;
import io.delayline.model.RowPartitionKey;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.sim.harness.engine.SimThreads;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.SdkBytes;
import software.amazon.awssdk.core.exception.ApiCallAttemptTimeoutException;
import software.amazon.awssdk.services.dynamodb.DynamoDbClient;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;
import software.amazon.awssdk.services.dynamodb.model.ProvisionedThroughputExceededException;
import software.amazon.awssdk.services.dynamodb.model.ScanRequest;
import software.amazon.awssdk.services.dynamodb.model.ScanResponse;

/** Scans and other bulk calls with little capacity or bandwidth, in simulated time. */
class SlowTableTest {
  private static final int KIB = 1 << 10;
  private static final int MIB = 1 << 20;
  private static final int UNIT_BYTES = 4 * KIB;
  private static final Duration LATENCY = Duration.ofMillis(50);

  private final SimThreads threads = new SimThreads();
  private final BulkRetrier retrier = new BulkRetrier(threads.host());

  @ParameterizedTest
  @CsvSource({"256, 16, 100, 0", "256, 256, 100, 300", "64, 64, 5, 300", "32, 1, 25, 0"})
  void scanUsesAllOfASmallCapacity(int mebibytes, int itemKib, int units, int burstSeconds) {
    scan(mebibytes, itemKib * KIB, new Capacity(units, burstSeconds));

    long ideal = (long) mebibytes * MIB / UNIT_BYTES / units - burstSeconds;
    assertThat(threads.elapsed()).isLessThan(Duration.ofSeconds(ideal * 11 / 10));
  }

  @ParameterizedTest
  @CsvSource({"64, 16, 50", "256, 256, 50", "16, 16, 1"})
  void scanUsesMostOfASlowLink(int mebibytes, int itemKib, int megabits) {
    var link = new Link(megabits);

    scan(mebibytes, itemKib * KIB, link);

    assertThat(threads.elapsed()).isLessThan(link.timeFor(mebibytes * MIB).multipliedBy(2));
  }

  @ParameterizedTest
  @CsvSource({"50", "900"})
  void scanOfAFastTableReadsAllSegmentsAtOnce(int pageMillis) {
    Duration page = Duration.ofMillis(pageMillis);

    scan(1_024, 64 * KIB, _ -> threads.sleep(page));

    assertThat(threads.elapsed()).isLessThan(page.multipliedBy(32 + 8));
  }

  @Test
  void scanOfSmallItemsHoldsFewOfThemAtOnce() {
    List<Integer> pageItems = new ArrayList<>();

    scan(8, 128, bytes -> pageItems.add(bytes / 128));

    assertThat(Collections.max(pageItems)).isEqualTo(1_024);
  }

  @Test
  void scanSpeedsUpAgainWhenThrottlingEnds() {
    var capacity = new Capacity(100, 0);
    Duration throttled = Duration.ofMinutes(1);

    scan(
        1_024,
        64 * KIB,
        bytes -> {
          if (threads.elapsed().compareTo(throttled) < 0) {
            capacity.accept(bytes);
          } else {
            threads.sleep(LATENCY);
          }
        });

    // With one call at a time, the remaining pages would take 50 s.
    assertThat(threads.elapsed()).isLessThan(throttled.plusSeconds(5));
  }

  @Test
  void scanNamesTheFixWhenATableStaysThrottled() {
    assertThatThrownBy(() -> scan(32, 64 * KIB, new Capacity(0, 0)))
        .hasMessageContainingAll("'copy' is throttled", "billing mode PAY_PER_REQUEST");
    assertThat(threads.elapsed().toMinutes()).isEqualTo(5);
  }

  @Test
  void scanNamesTheFixWhenEveryPageTimesOut() {
    assertThatThrownBy(() -> scan(32, 256 * KIB, new Link(0.1)))
        .hasMessageContainingAll("did not complete", "in the installation's region");
    assertThat(threads.elapsed().toMinutes()).isEqualTo(5);
  }

  @Test
  void bulkCallsThatSaturateALinkTakeTurns() {
    var link = new Link(50);

    threads.run(
        32, _ -> IntStream.range(0, 4).forEach(_ -> retrier.get(() -> download(link, 2 * MIB))));

    assertThat(threads.elapsed()).isLessThan(link.timeFor(256 * MIB).multipliedBy(3));
  }

  @Test
  void starvedCallGivesUpOnlyAMinuteAfterTheOthersHaveStopped() {
    Runnable starved =
        () ->
            retrier.get(() -> {
              throw new ServiceUnavailableException("left unprocessed");
            });
    Runnable advancing =
        () -> {
          while (threads.elapsed().toMinutes() < 10) {
            threads.sleep(retrier.get(() -> Duration.ofSeconds(1)));
          }
        };

    assertThatThrownBy(() -> threads.run(2, i -> (i == 0 ? starved : advancing).run()))
        .hasRootCauseMessage("left unprocessed");
    assertThat(threads.elapsed().toSeconds()).isBetween(655L, 665L);
  }

  private static int download(Link link, int bytes) {
    try {
      link.accept(bytes);
      return bytes;
    } catch (ApiCallAttemptTimeoutException e) {
      throw new ServiceUnavailableException(String.valueOf(e.getMessage()), e);
    }
  }

  /** Scans all segments concurrently, and asserts that each item is visited once. */
  private void scan(int mebibytes, int itemBytes, IntConsumer transfer) {
    int items = mebibytes * MIB / itemBytes;
    var client = new Table(items / TableMaintenance.SEGMENTS, itemBytes, transfer);
    var table =
        new DynamoTableMaintenance(
            new RawTable(client, "copy", new SimpleMeterRegistry()), threads.host(), retrier);
    List<Object> keys = new ArrayList<>();

    threads.run(
        TableMaintenance.SEGMENTS,
        segment -> table.scan(segment, item -> keys.add(((ScannedItem.Row) item).key())));

    assertThat(keys.size()).isEqualTo(items);
    assertThat(keys.stream().distinct().count()).isEqualTo(items);
  }

  /**
   * Rows that only count as {@code itemBytes} each.
   *
   * @param transfer takes the size of a page, and blocks or throws
   */
  private record Table(int segmentItems, int itemBytes, IntConsumer transfer)
      implements DynamoDbClient {
    @Override
    public ScanResponse scan(ScanRequest request) {
      int from =
          request.exclusiveStartKey().isEmpty()
              ? 0
              : Integer.parseInt(
                      Objects.requireNonNull(request.exclusiveStartKey().get(TableAttributes.SK))
                          .s())
                  + 1;
      int limit = request.limit() == null ? Integer.MAX_VALUE : request.limit();
      int to = Math.min(segmentItems, from + Math.min(limit, MIB / itemBytes));
      transfer.accept((to - from) * itemBytes);
      var rows = IntStream.range(from, to).mapToObj(i -> row(request.segment(), i)).toList();
      return ScanResponse.builder()
          .items(rows)
          .lastEvaluatedKey(
              to < segmentItems
                  ? Map.of(
                      TableAttributes.PK,
                      rows.getLast().get(TableAttributes.PK),
                      TableAttributes.SK,
                      rows.getLast().get(TableAttributes.SK))
                  : null)
          .build();
    }

    private static Map<String, AttributeValue> row(int segment, int number) {
      String partition = new RowPartitionKey(1_800_000_000L + segment, 0).toString();
      Map<String, AttributeValue> row = new HashMap<>();
      row.put(TableAttributes.PK, AttributeValue.fromS(partition));
      row.put(TableAttributes.SK, AttributeValue.fromS(String.valueOf(number)));
      row.put(TableAttributes.BUNDLE, AttributeValue.fromB(SdkBytes.fromByteArray(new byte[2])));
      return row;
    }

    @Override
    public String serviceName() {
      return SERVICE_NAME;
    }

    @Override
    public void close() {}
  }

  /** Provisioned capacity. It admits a read while it has a unit left, and charges it afterwards. */
  private final class Capacity implements IntConsumer {
    private static final RuntimeException THROTTLED =
        ProvisionedThroughputExceededException.builder()
            .awsErrorDetails(
                AwsErrorDetails.builder()
                    .errorCode("ProvisionedThroughputExceededException")
                    .build())
            .build();

    private final int unitsPerSecond;
    private double balance;
    private Duration refilledAt = Duration.ZERO;

    Capacity(int unitsPerSecond, int burstSeconds) {
      this.unitsPerSecond = unitsPerSecond;
      this.balance = unitsPerSecond * (1.0 + burstSeconds);
    }

    @Override
    public void accept(int bytes) {
      balance += threads.elapsed().minus(refilledAt).toNanos() / 1e9 * unitsPerSecond;
      refilledAt = threads.elapsed();
      boolean admitted = balance > 0;
      threads.sleep(LATENCY);
      if (!admitted) {
        throw THROTTLED;
      }
      balance -= Math.ceilDiv(bytes, UNIT_BYTES);
    }
  }

  /** A link whose transfers share its bandwidth equally, with the client's timeout of 3 s. */
  private final class Link implements IntConsumer {
    private static final Duration STEP = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    /** Base64 makes binary attributes a third larger. */
    private final double bytesPerSecond;

    private int transfers;

    Link(double megabits) {
      this.bytesPerSecond = megabits * 1e6 / 8 * 3 / 4;
    }

    Duration timeFor(int bytes) {
      return Duration.ofMillis((long) (bytes / bytesPerSecond * 1e3));
    }

    @Override
    public void accept(int bytes) {
      double left = bytes;
      transfers++;
      for (long step = 0; left > 0 && step < TIMEOUT.dividedBy(STEP); step++) {
        threads.sleep(STEP);
        left -= bytesPerSecond * STEP.toMillis() / 1e3 / transfers;
      }
      transfers--;
      if (left > 0) {
        throw ApiCallAttemptTimeoutException.create(TIMEOUT.toMillis());
      }
    }
  }
}
