package io.delayline.loadtest.capacity;

import com.fasterxml.jackson.annotation.JsonValue;
import io.delayline.runtime.AwsPrices;
import java.util.Locale;

/**
 * Billable AWS items with their us-east-1 prices, before free tiers. The names of the request
 * prices match those in {@code DELAYLINE_PRICES}.
 */
enum UnitPrice {
  SQS(
      "SQS",
      "million requests",
      AwsPrices.US_EAST_1.sqs(),
      "cloudburn.io/blog/amazon-sqs-pricing, 2026-03-14"),
  FIFO("SQS", "million FIFO requests", AwsPrices.US_EAST_1.fifo(), "as sqs"),
  WRITE(
      "DynamoDB",
      "million write units",
      AwsPrices.US_EAST_1.write(),
      "aws.amazon.com/dynamodb/pricing, 2026-10-28"),
  READ("DynamoDB", "million read units", AwsPrices.US_EAST_1.read(), "as write"),
  STORAGE("DynamoDB", "GB-months", 0.25, "as write"),
  PITR("DynamoDB", "GB-months of PITR", 0.20, "list price, not verified"),
  WCU("DynamoDB", "write capacity unit-hours", 0.00065, "as pitr"),
  RCU("DynamoDB", "read capacity unit-hours", 0.00013, "as pitr"),
  S3PUT("S3", "million PUTs", AwsPrices.US_EAST_1.s3Put(), "as pitr"),
  S3GET("S3", "million GETs", AwsPrices.US_EAST_1.s3Get(), "as pitr"),
  S3STORAGE("S3", "GB-months", 0.023, "as pitr"),
  NAT(
      "VPC",
      "GB through NAT",
      0.045,
      "zacfukuda.com/blog/aws-nat-gateway-vs-vpc-endpoint, 2026-06-01"),
  LINK("VPC", "GB through PrivateLink", 0.01, "as nat"),
  ENDPOINT("VPC", "endpoint-hours", 0.01, "as nat"),
  ADDRESS("VPC", "public IPv4 address-hours", 0.005, "as pitr"),
  NATHOUR("VPC", "NAT gateway-hours", 0.045, "finopsforge.com/reduce-aws-data-transfer-costs"),
  ZONE("VPC", "GB between zones", 0.02, "as nathour; 0.01 on each side"),
  VCPU("Fargate", "vCPU-hours", 0.03238, "Linux on Arm; vantage.sh/blog/fargate-pricing, 2026-11"),
  MEMORY("Fargate", "GB-hours", 0.00356, "as vcpu"),
  METRIC("CloudWatch", "metrics", 0.30, "github.com/api-evangelist/cloudwatch, 2026-05-05"),
  ALARM("CloudWatch", "alarm metrics", 0.10, "as metric"),
  DASHBOARD("CloudWatch", "dashboards", 3.00, "factualminds.com/blog, 2026-06"),
  PUBLISH("CloudWatch", "million PutMetricData calls", 10.00, "as pitr"),
  SCHEDULE(
      "EventBridge",
      "million invocations",
      1.00,
      "cloudburn.io/blog/amazon-eventbridge-pricing, 2026-03-13");

  private final String service;
  private final String unit;
  private final double usd;
  private final String source;

  UnitPrice(String service, String unit, double usd, String source) {
    this.service = service;
    this.unit = unit;
    this.usd = usd;
    this.source = source;
  }

  /** The name used in options and JSON. */
  @JsonValue
  String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  String service() {
    return service;
  }

  String unit() {
    return unit;
  }

  double usd() {
    return usd;
  }

  /** The source and date of the price. Most are third-party pages. */
  String source() {
    return source;
  }
}
