package io.delayline.ops.action.change;

import java.util.Iterator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The requests that cancel the messages of one id.
 *
 * @param summarize combines the results of the requests into one result for the id
 */
record CancelPlan(
    List<ChangeRequest> requests, Function<List<ChangeResult>, ChangeResult> summarize) {
  static CancelPlan withoutRequest(ChangeResult result) {
    return new CancelPlan(List.of(), _ -> result);
  }

  /** Takes one result for each request, and returns the id's result. */
  ChangeResult resultFrom(Iterator<ChangeResult> results) {
    return summarize.apply(Stream.generate(results::next).limit(requests.size()).toList());
  }
}
