# Tests the module's invariants with a mock provider.

mock_provider "aws" {
  mock_data "aws_iam_policy_document" {
    defaults = { json = "{}" }
  }
  mock_resource "aws_iam_role" {
    defaults = { arn = "arn:aws:iam::123456789012:role/mock" }
  }
  mock_resource "aws_sqs_queue" {
    defaults = { arn = "arn:aws:sqs:eu-central-1:123456789012:mock" }
  }
  mock_resource "aws_dynamodb_table" {
    defaults = { arn = "arn:aws:dynamodb:eu-central-1:123456789012:table/mock" }
  }
  mock_resource "aws_ecs_task_definition" {
    defaults = { arn = "arn:aws:ecs:eu-central-1:123456789012:task-definition/mock:1" }
  }
  mock_resource "aws_appautoscaling_policy" {
    defaults = { arn = "arn:aws:autoscaling:eu-central-1:123456789012:scalingPolicy:mock" }
  }
  mock_data "aws_subnets" {
    defaults = { ids = ["subnet-1", "subnet-2"] }
  }
}

override_resource {
  target = aws_appautoscaling_policy.more
  values = { arn = "arn:aws:autoscaling:eu-central-1:123456789012:scalingPolicy:more" }
}

variables {
  kafka_bootstrap_servers = "kafka:9098"
  msk_cluster             = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/events/0-1" }
  targets_allowed         = ["orders", "billing-*"]
}

run "defaults" {
  assert {
    condition     = aws_sqs_queue.delay.fifo_queue != true && aws_sqs_queue.delay.message_retention_seconds == 14 * 24 * 3600
    error_message = "The delay queue must be a standard queue (FIFO has no per-message delay) with 14 days of retention."
  }
  assert {
    condition     = aws_sqs_queue.ticks.fifo_queue && endswith(aws_sqs_queue.ticks.name, ".fifo") && aws_sqs_queue.ticks.message_retention_seconds == 3600
    error_message = "The tick queue is a FIFO queue, which keeps ticks for an hour."
  }
  assert {
    condition     = aws_sqs_queue.delay.sqs_managed_sse_enabled && aws_sqs_queue.ticks.sqs_managed_sse_enabled
    error_message = "The queues are encrypted."
  }
  assert {
    condition     = local.environment.DELAYLINE_BURST_QUEUE == aws_sqs_queue.burst.name && local.environment.DELAYLINE_BURST_WRITES == "on"
    error_message = "The burst queue must be on by default."
  }
  assert {
    condition     = aws_dynamodb_table.parked.ttl[0].enabled && aws_dynamodb_table.parked.ttl[0].attribute_name == "expiresAt"
    error_message = "The TTL attribute must match the one that the relay writes."
  }
  assert {
    condition     = aws_dynamodb_table.parked.hash_key == "pk" && aws_dynamodb_table.parked.range_key == "sk"
    error_message = "The key schema must match the relay's."
  }
  assert {
    condition = (aws_dynamodb_table.parked.billing_mode == "PAY_PER_REQUEST" && aws_dynamodb_table.parked.deletion_protection_enabled
    && aws_dynamodb_table.parked.point_in_time_recovery[0].enabled)
    error_message = "The table must be on demand, with deletion protection and point-in-time recovery."
  }
  assert {
    condition     = aws_ecs_service.relay.network_configuration[0].assign_public_ip == false
    error_message = "Tasks must have no public IP address by default."
  }
  assert {
    condition     = length(aws_vpc_security_group_ingress_rule.metrics) == 0 && length(aws_vpc_security_group_ingress_rule.kafka) == 0
    error_message = "There must be no ingress rule by default."
  }
  assert {
    condition = (aws_ecs_service.relay.wait_for_steady_state && aws_ecs_service.relay.deployment_circuit_breaker[0].enable
    && aws_ecs_service.relay.deployment_circuit_breaker[0].rollback && aws_ecs_service.relay.deployment_minimum_healthy_percent == 100)
    error_message = "A failed deployment must roll back, and apply must wait for the result."
  }

  assert {
    condition     = contains(jsondecode(aws_ecs_task_definition.setup.container_definitions)[0].command, "min.insync.replicas=2")
    error_message = "Topics with three replicas need two in-sync replicas."
  }
  assert {
    condition     = local.container.readonlyRootFilesystem && local.container.user == "10001:10001"
    error_message = "The relay must run unprivileged on a read-only file system."
  }
  assert {
    condition = alltrue([
      for container in jsondecode(aws_ecs_task_definition.relay.container_definitions) :
      container.stopTimeout > 25 && container.stopTimeout <= 120 && container.healthCheck.command == ["CMD", "/opt/delayline/healthy"]
      && !contains(keys(container), "entryPoint")
    ])
    error_message = "The relay must get 25 s to stop, receive SIGTERM directly and have a health check without a shell."
  }
  assert {
    condition     = one(aws_ecs_task_definition.relay.runtime_platform).cpu_architecture == "ARM64"
    error_message = "The default architecture must be ARM64."
  }

  assert {
    condition = alltrue([
      for right in jsondecode(aws_iam_role_policy.relay.policy).Statement :
      !anytrue([for resource in right.Resource : strcontains(resource, "*")])
      || try(right.Condition.StringEquals["cloudwatch:namespace"], null) == var.name
    ])
    error_message = "Permissions must be limited to the queues, the table and the deployment's metrics."
  }
  assert {
    condition = toset(flatten([
      for right in jsondecode(aws_iam_role_policy.relay_kafka[0].policy).Statement : right.Resource if contains(right.Action, "kafka-cluster:WriteData")
      ])) == toset([
      for topic in ["delay.dlt", "orders", "billing-*"] : "arn:aws:kafka:eu-central-1:123456789012:topic/events/0-1/${topic}"
    ])
    error_message = "The relay may write to the allowed targets and the dead-letter topic."
  }
  assert {
    condition     = !strcontains(aws_iam_role_policy.relay_kafka[0].policy, "CreateTopic")
    error_message = "Only the setup task creates topics."
  }

  assert {
    condition = (one(aws_appautoscaling_policy.more.step_scaling_policy_configuration[0].step_adjustment).scaling_adjustment == 4
    && one(aws_appautoscaling_policy.fewer.step_scaling_policy_configuration[0].step_adjustment).scaling_adjustment == -1)
    error_message = "Scaling must add four tasks when busy and remove one when idle."
  }
  assert {
    condition     = aws_cloudwatch_metric_alarm.busy.evaluation_periods < aws_cloudwatch_metric_alarm.idle.evaluation_periods
    error_message = "Scale-out must be faster than scale-in."
  }
  assert {
    condition = (aws_cloudwatch_metric_alarm.lagging.namespace == local.environment.DELAYLINE_CLOUDWATCH_NAMESPACE
      && aws_cloudwatch_metric_alarm.lagging.metric_name == local.alarms.kafka-lag.metrics.lag.name
    && aws_cloudwatch_metric_alarm.lagging.alarm_actions == toset(["arn:aws:autoscaling:eu-central-1:123456789012:scalingPolicy:more"]))
    error_message = "The relay's lag metric must trigger the scale-out policy."
  }
  assert {
    condition = aws_cloudwatch_metric_alarm.lagging.threshold == 20000 && [
      for query in aws_cloudwatch_metric_alarm.idle.metric_query : query.expression if query.return_data == true
    ] == ["cpu + IF(FILL(lag, 0) > 10000, 100, 0) + IF(FILL(needed, 0) > 2, 100, 0)"]
    error_message = "Scale-in must stop at half of the lag that triggers scale-out, and before a burst."
  }
  assert {
    condition     = local.environment.DELAYLINE_MAX_REPLICAS == "20" && local.environment.DELAYLINE_REPLICA_RATE == "10000"
    error_message = "The burst forecast must be on by default."
  }
  assert {
    condition     = length(setintersection(keys(local.environment), ["DELAYLINE_CANCEL", "DELAYLINE_ID_INDEX", "DELAYLINE_CLOUDWATCH_METRICS", "DELAYLINE_CONSUMER_CLIENT_RACK"])) == 0
    error_message = "By default, the module must leave these settings to the relay, so that a table keeps the features it ran with."
  }
}

run "stop_timeout_follows_shutdown_budget" {
  variables {
    settings = { DELAYLINE_SHUTDOWN_BUDGET = "115s" }
  }

  assert {
    condition     = jsondecode(aws_ecs_task_definition.relay.container_definitions)[0].stopTimeout == 120
    error_message = "The ECS stop timeout must cover the shutdown budget."
  }
}

run "rejects_shutdown_budget_above_ecs_limit" {
  command = plan

  variables {
    settings = { DELAYLINE_SHUTDOWN_BUDGET = "116s" }
  }

  expect_failures = [var.settings]
}

run "rejects_setting_with_dedicated_variable" {
  command = plan

  variables {
    settings = { DELAYLINE_TARGETS_ALLOWED = "orders" }
  }

  expect_failures = [aws_ecs_task_definition.relay]
}

run "custom_dead_letter_topics" {
  variables {
    settings = {
      DELAYLINE_DEAD_LETTER_TOPIC = "rejected"
      DELAYLINE_RETRY_ORDERS      = "5s,30s; jitter=20%; dead-letter=orders.dlt"
      DELAYLINE_RETRY_BILLING     = "1m"
    }
  }

  assert {
    condition = alltrue([
      for policy in [aws_iam_role_policy.relay_kafka[0].policy, aws_iam_role_policy.setup_kafka[0].policy] :
      strcontains(policy, "/rejected\"") && strcontains(policy, "/orders.dlt\"") && !strcontains(policy, "delay.dlt")
    ])
    error_message = "The setup task may create, and the relay write to, the dead-letter topics that the settings name."
  }
}

run "customer_managed_key" {
  variables {
    kms_key_arn = "arn:aws:kms:eu-central-1:123456789012:key/mine"
    msk_cluster = null
  }

  assert {
    condition     = strcontains(output.operator_read_policy, "kms:Decrypt") && strcontains(output.operator_write_policy, "kms:GenerateDataKey")
    error_message = "Operators need the key to read the table and to send to the queues."
  }
  assert {
    condition     = !strcontains(output.operator_write_policy, "kafka-cluster:") && length(output.producer_policies) == 0
    error_message = "Without MSK, no policy has Kafka permissions."
  }
  assert {
    condition = [
      for right in jsondecode(aws_iam_role_policy.relay.policy).Statement : right if contains(right.Action, "kms:Decrypt")
    ][0].Resource == [var.kms_key_arn]
    error_message = "The relay may use the key, and no other."
  }
  assert {
    condition = (aws_sqs_queue.delay.kms_master_key_id == var.kms_key_arn && aws_sqs_queue.ticks.kms_master_key_id == var.kms_key_arn
      && aws_dynamodb_table.parked.server_side_encryption[0].kms_key_arn == var.kms_key_arn
    && aws_cloudwatch_log_group.relay.kms_key_id == var.kms_key_arn)
    error_message = "Queues, table and log are encrypted with the key."
  }
}

run "provisioned" {
  variables {
    table_provisioned = { read = { min = 5, max = 50 }, write = { min = 10, max = 100 } }
  }

  assert {
    condition     = aws_dynamodb_table.parked.billing_mode == "PROVISIONED" && length(aws_appautoscaling_policy.table) == 2
    error_message = "Provisioned capacity is scaled, for reads and for writes."
  }
}

run "on_demand_maximum" {
  variables {
    table_max_units = { read = 100, write = 200 }
  }

  assert {
    condition     = aws_dynamodb_table.parked.on_demand_throughput[0].max_write_request_units == 200
    error_message = "table_max_units must set the maximum on-demand throughput."
  }
}

run "rejects_zero_maximum_units" {
  command = plan

  variables {
    table_max_units = { read = 100, write = 0 }
  }

  expect_failures = [var.table_max_units]
}

run "rejects_minimum_above_maximum" {
  command = plan

  variables {
    table_provisioned = { read = { min = 5, max = 50 }, write = { min = 100, max = 10 } }
  }

  expect_failures = [var.table_provisioned]
}

run "rejects_zero_minimum_units" {
  command = plan

  variables {
    table_provisioned = { read = { min = 0, max = 50 }, write = { min = 10, max = 100 } }
  }

  expect_failures = [var.table_provisioned]
}

run "rejects_names_instead_of_arns" {
  command = plan

  variables {
    kms_key_arn        = "arn:aws:kms:eu-central-1:123456789012:alias/mine"
    morning_topic_arns = ["morning"]
  }

  expect_failures = [var.kms_key_arn, var.morning_topic_arns]
}

run "metrics_ingress" {
  variables {
    metrics_security_group_ids = ["sg-1"]
    kafka_security_group_ids   = ["sg-2", "sg-3"]
  }

  assert {
    condition = alltrue([
      for rule in concat(aws_vpc_security_group_ingress_rule.metrics, aws_vpc_security_group_ingress_rule.kafka) :
      rule.cidr_ipv4 == null && rule.cidr_ipv6 == null && rule.referenced_security_group_id != null
    ])
    error_message = "Ingress must be granted to security groups, not to addresses."
  }
}

run "msk_serverless" {
  variables {
    msk_cluster = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/events/0-s2" }
  }

  assert {
    condition     = !strcontains(aws_ecs_task_definition.setup.container_definitions, "min.insync.replicas")
    error_message = "MSK Serverless does not allow min.insync.replicas."
  }
}

run "only_unsupported_zones" {
  command = plan

  variables {
    subnet_ids = ["subnet-2"]
  }

  override_data {
    target = data.aws_subnets.fargate
    values = { ids = ["subnet-1"] }
  }

  expect_failures = [aws_ecs_service.relay]
}

run "burst_forecast_with_a_large_fleet" {
  command = plan

  variables {
    tasks    = { min = 2, max = 45 }
    settings = { DELAYLINE_REPLICA_RATE = "1234" }
  }

  assert {
    condition     = local.environment.DELAYLINE_MAX_REPLICAS == "45" && local.environment.DELAYLINE_REPLICA_RATE == "1234"
    error_message = "The relay must learn tasks.max, and `settings` must override the derived rate."
  }
  assert {
    condition = toset([
      for step in aws_appautoscaling_policy.burst.step_scaling_policy_configuration[0].step_adjustment :
      "${step.metric_interval_lower_bound}:${step.scaling_adjustment}"
    ]) == toset([for lower in range(0, 45, 3) : "${lower}:${lower + 3}"])
    error_message = "The steps must reach tasks.max within the quota of 20, and round the missing tasks up."
  }
}

run "burst_forecast_with_a_task_size_that_was_not_measured" {
  command = plan

  variables {
    cpu    = 4096
    memory = 8192
  }

  assert {
    condition     = local.environment.DELAYLINE_REPLICA_RATE == "10000"
    error_message = "The rate must not grow beyond that of the largest size that was measured."
  }
}

run "rejects_bad_template_values" {
  command = plan

  variables {
    partitions = 1.5
    monitoring = "none"
  }

  expect_failures = [var.partitions, var.monitoring]
}

run "draining_the_burst_queue" {
  command = plan

  variables {
    burst_queue = "drain"
  }

  assert {
    condition     = local.environment.DELAYLINE_BURST_QUEUE == "${var.name}-burst" && local.environment.DELAYLINE_BURST_WRITES == "off"
    error_message = "The tasks must receive from the burst queue without sending to it."
  }
}

run "without_the_burst_queue_and_its_forecast" {
  command = plan

  variables {
    burst_queue    = "off"
    burst_forecast = false
  }

  assert {
    condition     = !anytrue([for name in keys(local.environment) : can(regex("BURST|REPLICA", name))])
    error_message = "The tasks must get no setting for bursts."
  }
  assert {
    condition     = aws_sqs_queue.burst.name == "${var.name}-burst"
    error_message = "The queue must stay, because it may hold records."
  }
}

# Terraform destroys the state after the last run.
run "allow_the_cleanup" {
  variables {
    deletion_protection = false
  }
}
