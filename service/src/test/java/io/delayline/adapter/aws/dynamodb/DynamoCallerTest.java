package io.delayline.adapter.aws.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.delayline.model.ServiceUnavailableException;
import io.delayline.model.ThrottledException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DynamoCallerTest {
  private final StubDynamo dynamo = new StubDynamo();
  private final DynamoCheckpointStore checkpoints = new DynamoCheckpointStore(dynamo.caller());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ProvisionedThroughputExceededException",
        "ThrottlingException",
        "RequestLimitExceeded"
      })
  void reportsThrottlingAsThrottled(String code) {
    dynamo.fail(StubDynamo.error(400, code));
    assertThat(catchThrowable(checkpoints::frontier))
        .isInstanceOf(ThrottledException.class)
        .hasMessageStartingWith("The table 'parked' is throttled: GetItem: ");
  }

  @Test
  void reportsOtherFailuresAsUnavailable() {
    dynamo.fail(StubDynamo.error(500, "InternalServerError"));
    assertThat(catchThrowable(checkpoints::frontier))
        .isExactlyInstanceOf(ServiceUnavailableException.class)
        .hasMessageStartingWith("The table 'parked' is unavailable: GetItem: ");
  }
}
