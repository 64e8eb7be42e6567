package io.delayline.adapter.aws.dynamodb;

import io.delayline.model.SendOutcome;
import io.delayline.relay.park.RowKey;
import java.util.List;
import java.util.stream.IntStream;
import software.amazon.awssdk.services.dynamodb.model.WriteRequest;

class DynamoDeleteTest extends DynamoBatchContract {
  @Override
  protected List<SendOutcome> call(int entries) {
    return store.delete(
        IntStream.range(0, entries).mapToObj(i -> new RowKey(KEY, Integer.toString(i))).toList());
  }

  @Override
  String sortKey(WriteRequest request) {
    return ParkedRowItemMapper.sortKey(request.deleteRequest().key());
  }
}
