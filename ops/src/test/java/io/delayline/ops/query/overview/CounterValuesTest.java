package io.delayline.ops.query.overview;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CounterValuesTest {
  @Test
  void selectsByEveryTag() {
    var counters =
        CounterValues.parse(
"""
delayline_s3_calls_total{action="GetObject",purpose="drain"} 7.0
delayline_s3_calls_total{action="PutObject",purpose="drain"} 2.0
""");

    assertThat(counters.of("delayline.s3.calls", "purpose", "drain", "action", "PutObject"))
        .isEqualTo(2);
    assertThat(counters.of("delayline.s3.calls")).isEqualTo(9);
  }
}
