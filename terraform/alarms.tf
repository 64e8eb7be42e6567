# CloudWatch alarms. Each has a runbook, `ops/runbooks/<name>.md`.
#
# An alarm fires when `expression` (or its only metric) exceeds `threshold` (default 0) in `datapoints` of the last `periods` (default: one of 60 s).
# Metrics without `from` are the relay's; see docs/operator/metrics.md. AWS publishes most metrics only when they are non-zero, so sums
# need FILL. FILL also turns a late data point into 0, so those alarms set `datapoints` below `periods`.
# When the relay's metrics are missing, only `not-ready`, `metrics-missing`, `promotion-*` and those in task-alarms.tf fire.
locals {
  alarms = {
    late = {
      description = "More than 1 % of deliveries are over 2 s late."
      expression  = "100 * late / delivered"
      threshold   = 1
      datapoints  = 5
      periods     = 5
      metrics = {
        late      = { name = "delayline.records.late", stat = "Sum" }
        delivered = { name = "delayline.records.delivered", stat = "Sum" }
      }
    }

    early = {
      description = "A record was delivered before its due time."
      metrics     = { early = { name = "delayline.records.early", stat = "Sum" } }
    }

    promotion-behind = {
      description = "Promotion is over five minutes behind, or no replica is running. Parked records will soon be late."
      threshold   = 300 # seconds; normally below 120, and records are late above 900
      datapoints  = 3
      periods     = 3
      missing     = "breaching"
      metrics     = { age = { name = "delayline.cursor.age", stat = "Maximum" } }
    }

    promotion-last-call = {
      description = "DynamoDB TTL will delete undelivered records: half of the grace period has passed, or no replica has run for six hours."
      threshold   = local.ttl_grace_seconds / 2
      datapoints  = 6
      periods     = 6
      period      = 3600
      missing     = "breaching"
      metrics     = { age = { name = "delayline.cursor.age", stat = "Maximum" } }
    }

    throttled-table = {
      description = "DynamoDB is throttling requests at the table's configured maximum throughput."
      expression  = "FILL(wp, 0) + FILL(wm, 0) + FILL(rp, 0) + FILL(rm, 0)"
      datapoints  = 5
      periods     = 10
      metrics = {
        wp = { name = "WriteProvisionedThroughputThrottleEvents", stat = "Sum", from = "table" }
        wm = { name = "WriteMaxOnDemandThroughputThrottleEvents", stat = "Sum", from = "table" }
        rp = { name = "ReadProvisionedThroughputThrottleEvents", stat = "Sum", from = "table" }
        rm = { name = "ReadMaxOnDemandThroughputThrottleEvents", stat = "Sum", from = "table" }
      }
    }

    throttled-key-range = {
      description = "DynamoDB is throttling a hot partition: one partition key gets more reads or writes than it allows."
      expression  = "FILL(writes, 0) + FILL(reads, 0)"
      datapoints  = 5
      periods     = 10
      metrics = {
        writes = { name = "WriteKeyRangeThroughputThrottleEvents", stat = "Sum", from = "table" }
        reads  = { name = "ReadKeyRangeThroughputThrottleEvents", stat = "Sum", from = "table" }
      }
    }

    throttled-account = {
      description = "DynamoDB is throttling requests at an account quota."
      expression  = "FILL(writes, 0) + FILL(reads, 0)"
      datapoints  = 5
      periods     = 10
      metrics = {
        writes = { name = "WriteAccountLimitThrottleEvents", stat = "Sum", from = "table" }
        reads  = { name = "ReadAccountLimitThrottleEvents", stat = "Sum", from = "table" }
      }
    }

    queue-backlog = {
      description = "Due messages are accumulating in the delay queue."
      expression  = "IF(delivered > 0, visible, 2000 * visible)" # one message suffices while nothing is delivered, as in a Kafka outage
      threshold   = 1000
      datapoints  = 10
      periods     = 10
      metrics = {
        visible   = { name = "ApproximateNumberOfMessagesVisible", stat = "Minimum", from = "queue" }
        delivered = { name = "delayline.records.delivered", stat = "Sum" }
      }
    }

    queue-in-flight = {
      description = "The delay queue is approaching the SQS quota of 120,000 in-flight messages."
      threshold   = 100000
      datapoints  = 3
      periods     = 3
      metrics     = { received = { name = "ApproximateNumberOfMessagesNotVisible", stat = "Maximum", from = "queue" } }
    }

    burst-queue-age = {
      description = "Due messages are waiting in the burst queue."
      threshold   = 1200 # seconds; above the longest SQS delay
      datapoints  = 3
      periods     = 3
      metrics     = { age = { name = "ApproximateAgeOfOldestMessage", stat = "Maximum", from = "burst_queue" } }
    }

    kafka-lag = {
      description = "Consumer lag on the delay topics is high and not shrinking."
      expression  = "IF(DIFF(lag) >= 0, lag - accepted / 12, 0)" # up to 5 s of traffic is normally in flight and uncommitted
      threshold   = 10000
      datapoints  = 10
      periods     = 15
      metrics = {
        lag      = { name = "delayline.kafka.lag", stat = "Maximum" }
        accepted = { name = "delayline.records.accepted", stat = "Sum" }
      }
    }

    # The relay publishes this metric only during a wait. Any setting can wait, because `off` honours the table's earlier cancels.
    cancel-wait = {
      description = "Messages that can be cancelled have waited over ten minutes for the replicas to read their cancels."
      threshold   = 600 # seconds; twice a commit interval of five minutes, and well before a transaction is given up at 960
      datapoints  = 2
      periods     = 2
      metrics     = { wait = { name = "delayline.cancels.wait", stat = "Maximum" } }
    }

    rejected = {
      description = "Records went to the dead-letter topic."
      low_urgency = true
      period      = 300
      metrics     = { rejected = { name = "delayline.records.rejected", stat = "Sum" } }
    }

    skipped-record = {
      description = "An oversized or corrupt record was dead-lettered without its content. The log names topic, partition and offset: recover it before retention deletes it."
      period      = 300
      metrics     = { skipped = { name = "delayline.records.skipped", stat = "Sum" } }
    }

    lost-slice = {
      description = "Records in the S3 tier are missing or corrupt, and were dead-lettered without their content."
      period      = 300
      metrics     = { lost = { name = "delayline.tier.slices.lost", stat = "Sum" } }
      enabled     = var.s3_tier != "off"
    }

    problems = {
      description = "A replica reports a problem that needs an operator. See its log or /api/status."
      datapoints  = 3
      periods     = 3
      metrics     = { problems = { name = "delayline.problems", stat = "Maximum" } }
    }

    # A burst that needs more than tasks.max can keep `problems` raised for days.
    several-problems = {
      description = "A replica reports more than one problem. See its log or /api/status."
      threshold   = 1
      datapoints  = 3
      periods     = 3
      metrics     = { problems = { name = "delayline.problems", stat = "Maximum" } }
    }

    not-ready = {
      description = "A replica is not ready, or no replica publishes metrics."
      datapoints  = 3
      periods     = 3
      missing     = "breaching"
      metrics     = { unready = { name = "delayline.unready", stat = "Maximum" } }
    }

    metrics-missing = {
      description = "A running task publishes no metrics, so no other alarm sees its failures."
      expression  = "running - FILL(publishing, 0)"
      datapoints  = 10
      periods     = 15
      metrics = {
        running    = { name = "RunningTaskCount", stat = "Minimum", from = "service" }
        publishing = { name = "delayline.problems", stat = "SampleCount" } # one sample per replica and minute
      }
    }

    tick-garbage = {
      description = "The tick queue received messages that are not ticks or assignments."
      low_urgency = true
      period      = 300
      metrics     = { garbage = { name = "delayline.ticks.garbage", stat = "Sum" } }
    }

    tasks-below-desired = {
      description = "Fewer ECS tasks are running than desired."
      expression  = "desired - FILL(running, 0)"
      datapoints  = 10
      periods     = 15
      metrics = {
        desired = { name = "DesiredTaskCount", stat = "Minimum", from = "service" }
        running = { name = "RunningTaskCount", stat = "Maximum", from = "service" }
      }
    }

    # EventBridge publishes this metric on a best-effort basis. The failed apply is the reliable signal.
    rollback = {
      description = "A deployment failed and ECS rolled back to the previous version."
      low_urgency = true
      period      = 300
      metrics     = { failed = { name = "TriggeredRules", stat = "Sum", from = "failed_deployments" } }
    }

    clock-skew = {
      description = "A replica's clock is off by more than 1 s. At 2 s the replica stops processing."
      expression  = "MAX([ABS(ahead), ABS(behind)])"
      threshold   = 1
      datapoints  = 3
      periods     = 3
      metrics = {
        ahead  = { name = "delayline.clock.skew", stat = "Maximum" }
        behind = { name = "delayline.clock.skew", stat = "Minimum" }
      }
    }

    cost = {
      description = "SQS, DynamoDB and S3 requests cost more than ${var.cost_alarm_usd} USD in one day."
      low_urgency = true
      threshold   = var.cost_alarm_usd
      period      = 86400
      metrics     = { usd = { name = "delayline.cost", stat = "Sum" } }
    }
  }

  sources = {
    relay              = { namespace = var.name, dimensions = {} }
    table              = { namespace = "AWS/DynamoDB", dimensions = { TableName = aws_dynamodb_table.parked.name } }
    queue              = { namespace = "AWS/SQS", dimensions = { QueueName = aws_sqs_queue.delay.name } }
    burst_queue        = { namespace = "AWS/SQS", dimensions = { QueueName = aws_sqs_queue.burst.name } }
    service            = { namespace = "ECS/ContainerInsights", dimensions = { ClusterName = aws_ecs_cluster.this.name, ServiceName = aws_ecs_service.relay.name } }
    utilization        = { namespace = "AWS/ECS", dimensions = { ClusterName = aws_ecs_cluster.this.name, ServiceName = aws_ecs_service.relay.name } }
    failed_deployments = { namespace = "AWS/Events", dimensions = { RuleName = aws_cloudwatch_event_rule.failed_deployments.name } }
  }

  morning_topic_arns = var.morning_topic_arns == null ? var.alarm_topic_arns : var.morning_topic_arns

  ttl_grace         = regex("^(\\d+)([dhms])$", lookup(var.settings, "DELAYLINE_TTL_GRACE", "7d"))
  ttl_grace_seconds = local.ttl_grace[0] * { d = 86400, h = 3600, m = 60, s = 1 }[local.ttl_grace[1]]
}

resource "aws_cloudwatch_metric_alarm" "this" {
  for_each = { for name, alarm in merge(local.alarms, local.task_alarms) : name => alarm if try(alarm.enabled, true) }

  alarm_name          = "${var.name}-${each.key}"
  alarm_description   = "${each.value.description} Runbook: ${var.runbooks}/${each.key}.md"
  comparison_operator = "GreaterThanThreshold"
  threshold           = try(each.value.threshold, 0)
  datapoints_to_alarm = try(each.value.datapoints, 1)
  evaluation_periods  = try(each.value.periods, 1)
  treat_missing_data  = try(each.value.missing, "notBreaching")
  actions_enabled     = var.image_tag != null # no replica can run without an image
  alarm_actions       = try(each.value.low_urgency, false) ? local.morning_topic_arns : var.alarm_topic_arns
  ok_actions          = try(each.value.low_urgency, false) ? local.morning_topic_arns : var.alarm_topic_arns

  dynamic "metric_query" {
    for_each = try([each.value.expression], [])

    content {
      id          = "value"
      label       = each.key
      expression  = metric_query.value
      return_data = true
    }
  }

  dynamic "metric_query" {
    for_each = each.value.metrics

    content {
      id          = metric_query.key
      return_data = !can(each.value.expression) # without an expression, the single metric is evaluated

      metric {
        namespace   = local.sources[try(metric_query.value.from, "relay")].namespace
        dimensions  = local.sources[try(metric_query.value.from, "relay")].dimensions
        metric_name = metric_query.value.name
        stat        = metric_query.value.stat
        period      = try(each.value.period, 60)
      }
    }
  }
}

# Matches deployments stopped by the ECS circuit breaker. The rule needs no target: the alarm reads its TriggeredRules metric.
resource "aws_cloudwatch_event_rule" "failed_deployments" {
  name        = "${var.name}-failed-deployments"
  description = "Failed deployments of the relay."
  event_pattern = jsonencode({
    source      = ["aws.ecs"]
    detail-type = ["ECS Deployment State Change"]
    resources   = [aws_ecs_service.relay.id]
    detail      = { eventName = ["SERVICE_DEPLOYMENT_FAILED"] }
  })
}
