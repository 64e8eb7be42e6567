# Alerts for one installation, which Prometheus scrapes at least once a minute as the job "delayline".
# They mirror the alarms in terraform/alarms.tf that use the relay's metrics. The alarms on SQS, DynamoDB and ECS have no alert.
#
# increase() misses what a new replica counts before its first scrape. The alerts on single events therefore take the
# whole value of a counter that did not exist five minutes ago.
groups:
  - name: delayline
    rules:
      - alert: DelaylineLate
        expr: |
          100 * sum by (job) (rate(delayline_records_late_total{job="delayline"}[2m]))
            / sum by (job) (rate(delayline_records_delivered_total{job="delayline"}[2m])) > 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: More than 1 % of deliveries are over 2 s late.
          runbook_url: ops/runbooks/late.md

      - alert: DelaylineEarly
        expr: |
          sum by (job) (
            (max_over_time(delayline_records_early_total{job="delayline"}[5m])
              unless last_over_time(delayline_records_early_total{job="delayline"}[1h] offset 5m))
            or increase(delayline_records_early_total{job="delayline"}[5m])
          ) > 0
        labels: {severity: critical}
        annotations:
          summary: A record was delivered before its due time.
          runbook_url: ops/runbooks/early.md

      - alert: DelaylinePromotionBehind
        expr: |
          max by (job) (delayline_cursor_age{job="delayline"}) > 300
          or absent(delayline_cursor_age{job="delayline"})
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: Promotion is over five minutes behind, or no replica is running. Parked records will soon be late.
          runbook_url: ops/runbooks/promotion-behind.md

      # The threshold is half of DELAYLINE_TTL_GRACE, in seconds. Change it with that setting.
      - alert: DelaylinePromotionLastCall
        expr: |
          max by (job) (delayline_cursor_age{job="delayline"}) > 302400
          or absent(delayline_cursor_age{job="delayline"})
        for: 6h
        labels: {severity: critical}
        annotations:
          summary: >-
            DynamoDB TTL will delete undelivered records: half of the grace period has passed, or no replica has run
            for six hours.
          runbook_url: ops/runbooks/promotion-last-call.md

      # Up to 5 s of traffic is normally in flight and uncommitted.
      - alert: DelaylineKafkaLag
        expr: |
          count_over_time((
            max by (job) (delayline_kafka_lag{job="delayline"})
              - 5 * sum by (job) (rate(delayline_records_accepted_total{job="delayline"}[2m])) > 10000
            and max by (job) (delayline_kafka_lag{job="delayline"})
              >= max by (job) (delayline_kafka_lag{job="delayline"} offset 1m)
          )[15m:1m]) >= 10
        labels: {severity: critical}
        annotations:
          summary: Consumer lag on the delay topics is high and not shrinking.
          runbook_url: ops/runbooks/kafka-lag.md

      # A job that commits its transactions every five minutes stays below the threshold.
      - alert: DelaylineCancelWait
        expr: max by (job) (delayline_cancels_wait{job="delayline"}) > 600
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: Messages that can be cancelled have waited over ten minutes for the replicas to read their cancels.
          runbook_url: ops/runbooks/cancel-wait.md

      - alert: DelaylineRejected
        expr: |
          sum by (job) (
            (max_over_time(delayline_records_rejected_total{job="delayline"}[5m])
              unless last_over_time(delayline_records_rejected_total{job="delayline"}[1h] offset 5m))
            or increase(delayline_records_rejected_total{job="delayline"}[5m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: Records went to the dead-letter topic.
          runbook_url: ops/runbooks/rejected.md

      - alert: DelaylineSkippedRecord
        expr: |
          sum by (job) (
            (max_over_time(delayline_records_skipped_total{job="delayline"}[5m])
              unless last_over_time(delayline_records_skipped_total{job="delayline"}[1h] offset 5m))
            or increase(delayline_records_skipped_total{job="delayline"}[5m])
          ) > 0
        labels: {severity: critical}
        annotations:
          summary: >-
            An oversized or corrupt record was dead-lettered without its content. The log names topic, partition and
            offset: recover it before retention deletes it.
          runbook_url: ops/runbooks/skipped-record.md

      - alert: DelaylineLostSlice
        expr: |
          sum by (job) (
            (max_over_time(delayline_tier_slices_lost_total{job="delayline"}[5m])
              unless last_over_time(delayline_tier_slices_lost_total{job="delayline"}[1h] offset 5m))
            or increase(delayline_tier_slices_lost_total{job="delayline"}[5m])
          ) > 0
        labels: {severity: critical}
        annotations:
          summary: Records in the S3 tier are missing or corrupt, and were dead-lettered without their content.
          runbook_url: ops/runbooks/lost-slice.md

      - alert: DelaylineProblems
        expr: max by (job) (delayline_problems{job="delayline"}) > 0
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A replica reports a problem that needs an operator. See its log or /api/status.
          runbook_url: ops/runbooks/problems.md

      - alert: DelaylineSeveralProblems
        expr: max by (job) (delayline_problems{job="delayline"}) > 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A replica reports more than one problem. See its log or /api/status.
          runbook_url: ops/runbooks/several-problems.md

      - alert: DelaylineNotReady
        expr: |
          max by (job) (delayline_unready{job="delayline"}) > 0
          or absent(delayline_unready{job="delayline"})
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A replica is not ready, or no replica publishes metrics.
          runbook_url: ops/runbooks/not-ready.md

      - alert: DelaylineMetricsMissing
        expr: count_over_time((sum by (job) (1 - up{job="delayline"}) > 0)[15m:1m]) >= 10
        labels: {severity: critical}
        annotations:
          summary: Prometheus cannot scrape a replica, so no other alert sees its failures.
          runbook_url: ops/runbooks/metrics-missing.md

      - alert: DelaylineTickGarbage
        expr: |
          sum by (job) (
            (max_over_time(delayline_ticks_garbage_total{job="delayline"}[5m])
              unless last_over_time(delayline_ticks_garbage_total{job="delayline"}[1h] offset 5m))
            or increase(delayline_ticks_garbage_total{job="delayline"}[5m])
          ) > 0
        labels: {severity: warning}
        annotations:
          summary: The tick queue received messages that are not ticks or assignments.
          runbook_url: ops/runbooks/tick-garbage.md

      - alert: DelaylineClockSkew
        expr: max by (job) (abs(delayline_clock_skew{job="delayline"})) > 1
        for: 3m
        labels: {severity: critical}
        annotations:
          summary: A replica's clock is off by more than 1 s. At 2 s the replica stops processing.
          runbook_url: ops/runbooks/clock-skew.md

      - alert: DelaylineCost
        expr: sum by (job) (increase(delayline_cost_total{job="delayline"}[1d])) > 50
        labels: {severity: warning}
        annotations:
          summary: SQS, DynamoDB and S3 requests cost {{ printf "%.2f" $value }} USD in one day.
          runbook_url: ops/runbooks/cost.md
