package io.delayline.relay.headers;

import io.delayline.model.RetryPolicy;
import io.delayline.model.SourceRecord;
import java.time.Instant;
import java.util.Map;

/**
 * Decodes a record's control headers. The same record, configuration and time give the same result
 * on every replica. {@link MessageDecoder} is the relay's own decoder.
 */
public interface RecordDecoder {
  /** Decodes the record. Invalid headers produce a rejection rather than an exception. */
  DecodedRecord decode(SourceRecord record, Instant now);

  /** Returns the policies that {@code delay-retry} can name. */
  Map<String, RetryPolicy> retryPolicies();
}
