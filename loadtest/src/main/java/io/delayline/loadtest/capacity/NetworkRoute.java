package io.delayline.loadtest.capacity;

import static io.delayline.loadtest.capacity.CapacityNumberFormat.count;
import static io.delayline.loadtest.capacity.CapacityNumberFormat.number;

import java.util.List;

/** How tasks reach the AWS APIs. The constant names appear in options and in the JSON output. */
enum NetworkRoute {
  /** All traffic passes a NAT gateway. */
  NAT,
  /** S3 and DynamoDB have free gateway endpoints, and SQS traffic passes the NAT gateway. */
  GATEWAY,
  /** Gateway endpoints, and an interface endpoint for SQS. ECR and CloudWatch still need NAT. */
  ENDPOINTS,
  /** Tasks have public addresses, so traffic within the region is free. */
  PUBLIC;

  static final String PURPOSE = "network";

  /** The JSON protocols of SQS and DynamoDB carry binary data in Base64. */
  static final double BASE64_RATIO = 4.0 / 3;

  private static final int ZONES = 3;

  /** Prices the bytes exchanged with SQS, and those exchanged with DynamoDB and S3. */
  List<BillItem> traffic(double queueBytes, double storageBytes, PriceList prices) {
    double queue = queueBytes / PriceList.GB;
    double storage = storageBytes / PriceList.GB;
    return switch (this) {
      case NAT ->
          List.of(
              prices.line(
                  UnitPrice.NAT,
                  PURPOSE,
                  queue + storage,
                  "%s GB of SQS + %s GB of DynamoDB and S3"
                      .formatted(number(queue), number(storage))));
      case GATEWAY -> List.of(prices.line(UnitPrice.NAT, PURPOSE, queue, "SQS only"));
      case ENDPOINTS -> List.of(prices.line(UnitPrice.LINK, PURPOSE, queue, "SQS only"));
      case PUBLIC -> List.of();
    };
  }

  /** Prices the bytes exchanged with Kafka, whose leaders are spread evenly over the zones. */
  static BillItem kafkaTraffic(double bytes, PriceList prices) {
    double gb = bytes / PriceList.GB;
    return prices.line(
        UnitPrice.ZONE,
        PURPOSE,
        gb * (ZONES - 1) / ZONES,
        "%s GB exchanged with Kafka's leaders × %d of %d zones"
            .formatted(number(gb), ZONES - 1, ZONES));
  }

  /** The monthly charges that do not depend on traffic. */
  List<BillItem> fixed(int tasks, PriceList prices) {
    BillItem nat = hourly(UnitPrice.NATHOUR, 1, "gateway", prices);
    return switch (this) {
      case NAT, GATEWAY -> List.of(nat);
      case ENDPOINTS -> List.of(nat, hourly(UnitPrice.ENDPOINT, ZONES, "zone", prices));
      case PUBLIC -> List.of(hourly(UnitPrice.ADDRESS, tasks, "task", prices));
    };
  }

  /** The monthly charge for reaching one more service in the same way as SQS. */
  List<BillItem> furtherEndpoint(PriceList prices) {
    return this == ENDPOINTS
        ? List.of(hourly(UnitPrice.ENDPOINT, ZONES, "zone", prices))
        : List.of();
  }

  private static BillItem hourly(UnitPrice price, int amount, String what, PriceList prices) {
    return prices.line(
        price, PURPOSE, amount * SteadyLoad.MONTH_HOURS, count(amount, what) + " × 730 h");
  }
}
