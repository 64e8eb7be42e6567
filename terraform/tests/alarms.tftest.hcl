# Tests missing-data handling and notifications. `tests/alarms` tests the thresholds.

mock_provider "aws" {
  mock_data "aws_iam_policy_document" {
    defaults = { json = "{}" }
  }
}

variables {
  kafka_bootstrap_servers = "kafka:9098"
  targets_allowed         = ["orders"]
  alarm_topic_arns        = ["arn:aws:sns:eu-central-1:123456789012:night"]
}

run "missing_data" {
  command = plan

  assert {
    condition     = toset([for name, alarm in aws_cloudwatch_metric_alarm.this : name if alarm.treat_missing_data == "breaching"]) == toset(["not-ready", "promotion-behind", "promotion-last-call"])
    error_message = "Only the readiness and promotion alarms treat missing data as breaching."
  }
  assert {
    condition = alltrue([
      for alarm in local.alarms : alltrue([for id, metric in alarm.metrics : strcontains(alarm.expression, "FILL(${id}, 0)")])
      if anytrue([for metric in values(alarm.metrics) : try(metric.from, "") == "table"])
    ])
    error_message = "DynamoDB alarms must fill missing data with 0; otherwise they never clear."
  }
}

run "notifies_on_alarm_and_ok" {
  command = plan

  assert {
    condition     = alltrue([for alarm in aws_cloudwatch_metric_alarm.this : alarm.alarm_actions == toset(var.alarm_topic_arns) && alarm.ok_actions == toset(var.alarm_topic_arns)])
    error_message = "Every alarm must notify when it fires and when it clears."
  }
}

run "routes_low_urgency_alarms" {
  command = plan

  variables {
    morning_topic_arns = ["arn:aws:sns:eu-central-1:123456789012:morning"]
  }

  assert {
    condition     = toset([for name, alarm in aws_cloudwatch_metric_alarm.this : name if alarm.alarm_actions == toset(var.morning_topic_arns)]) == toset(["cost", "rejected", "rollback", "tick-garbage"])
    error_message = "Low-urgency alarms must use morning_topic_arns."
  }
}

run "last_call_threshold_follows_ttl_grace" {
  command = plan

  variables {
    settings = { DELAYLINE_TTL_GRACE = "36h" }
  }

  assert {
    condition     = aws_cloudwatch_metric_alarm.this["promotion-last-call"].threshold == 18 * 3600
    error_message = "The threshold must be half of the TTL grace period."
  }
}

run "cancel_wait_alarm_by_default" {
  command = plan

  assert {
    condition     = contains(keys(aws_cloudwatch_metric_alarm.this), "cancel-wait")
    error_message = "Without a setting, the table decides whether cancels are on, so the cancel-wait alarm must exist."
  }
}

run "cancel_wait_alarm_for_earlier_cancels" {
  command = plan

  variables {
    settings = { DELAYLINE_CANCEL = "off" }
  }

  assert {
    condition     = aws_cloudwatch_metric_alarm.this["cancel-wait"].treat_missing_data == "notBreaching"
    error_message = "The cancel-wait alarm must clear without data, because the relay publishes its metric only during a wait."
  }
}
