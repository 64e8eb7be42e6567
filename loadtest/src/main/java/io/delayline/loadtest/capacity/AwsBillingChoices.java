package io.delayline.loadtest.capacity;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The choices of AWS resources that change the bill.
 *
 * @param s3 whether the S3 tier is on
 * @param provisioned whether the table has provisioned capacity
 * @param queueMessageBytes the delay queue's maximum message size
 * @param ownZone whether tasks fetch from a broker in their own zone
 */
record AwsBillingChoices(
    boolean s3, boolean provisioned, NetworkRoute route, int queueMessageBytes, boolean ownZone) {
  static final int MIN_MESSAGE_BYTES = 128 * 1024;
  static final int MAX_MESSAGE_BYTES = 1024 * 1024;

  /** The defaults of the Terraform module. */
  static final AwsBillingChoices DEFAULT =
      new AwsBillingChoices(false, false, NetworkRoute.NAT, 256 * 1024, false);

  AwsBillingChoices {
    if (queueMessageBytes < MIN_MESSAGE_BYTES || queueMessageBytes > MAX_MESSAGE_BYTES) {
      throw new IllegalArgumentException(
          "--queue-message-bytes must be %d to %d, but is %d."
              .formatted(MIN_MESSAGE_BYTES, MAX_MESSAGE_BYTES, queueMessageBytes));
    }
  }

  /** Keeps a field of {@code --json} that earlier releases printed. */
  @JsonProperty
  boolean packed() {
    return true;
  }
}
