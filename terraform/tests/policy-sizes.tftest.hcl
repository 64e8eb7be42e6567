# Tests the sizes of the IAM policies, with ARNs of real length.

mock_provider "aws" {
  mock_data "aws_iam_policy_document" {
    defaults = { json = "{}" }
  }
  mock_data "aws_subnets" {
    defaults = { ids = ["subnet-1", "subnet-2"] }
  }
  mock_data "aws_partition" {
    defaults = { partition = "aws" }
  }
  mock_data "aws_region" {
    defaults = { name = "eu-central-1", region = "eu-central-1" }
  }
  mock_resource "aws_iam_role" {
    defaults = { arn = "arn:aws:iam::123456789012:role/delayline-small-relay" }
  }
  mock_resource "aws_iam_policy" {
    defaults = { arn = "arn:aws:iam::123456789012:policy/delayline-small-relay-targets-1" }
  }
  mock_resource "aws_dynamodb_table" {
    defaults = { arn = "arn:aws:dynamodb:eu-central-1:123456789012:table/delayline-small" }
  }
  mock_resource "aws_s3_bucket" {
    defaults = { arn = "arn:aws:s3:::delayline-small-tier-123456789012-eu-central-1" }
  }
  mock_resource "aws_ecs_cluster" {
    defaults = { arn = "arn:aws:ecs:eu-central-1:123456789012:cluster/delayline-small" }
  }
  mock_resource "aws_ecs_service" {
    defaults = { id = "arn:aws:ecs:eu-central-1:123456789012:service/delayline-small/delayline-small" }
  }
  mock_resource "aws_ecs_task_definition" {
    defaults = { arn = "arn:aws:ecs:eu-central-1:123456789012:task-definition/delayline-small:1" }
  }
  mock_resource "aws_ecr_repository" {
    defaults = { arn = "arn:aws:ecr:eu-central-1:123456789012:repository/delayline-small" }
  }
  mock_resource "aws_cloudwatch_log_group" {
    defaults = { arn = "arn:aws:logs:eu-central-1:123456789012:log-group:/delayline/delayline-small" }
  }
  mock_resource "aws_appautoscaling_target" {
    defaults = { arn = "arn:aws:application-autoscaling:eu-central-1:123456789012:scalable-target/0ec50123456789abcdef0123456789abcdef" }
  }
  mock_resource "aws_appautoscaling_policy" {
    defaults = { arn = "arn:aws:autoscaling:eu-central-1:123456789012:scalingPolicy:mock" }
  }
}

override_resource {
  target = aws_sqs_queue.delay
  values = { arn = "arn:aws:sqs:eu-central-1:123456789012:delayline-small-delay" }
}

override_resource {
  target = aws_sqs_queue.burst
  values = { arn = "arn:aws:sqs:eu-central-1:123456789012:delayline-small-burst" }
}

override_resource {
  target = aws_sqs_queue.ticks
  values = { arn = "arn:aws:sqs:eu-central-1:123456789012:delayline-small-ticks.fifo" }
}

variables {
  name                    = "delayline-small"
  kafka_bootstrap_servers = "kafka:9098"
  msk_cluster             = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/production/3f2b8c1e-7a4d-4e9b-b6c5-0d1e2f3a4b5c-14" }
  kms_key_arn             = "arn:aws:kms:eu-central-1:123456789012:key/9c8b7a6d-5e4f-4a3b-8c2d-1e0f9a8b7c6d"
  targets_allowed         = ["orders"]
  s3_tier                 = "on"
  settings                = { DELAYLINE_EVENTS_TOPIC = "delay.events" }
}

# These plans come first, so the resources' ARNs are still unknown.
run "too_many_targets" {
  command = plan

  variables {
    targets_allowed = [for i in range(161) : "payments.settlement.requested.v${i}"]
  }

  expect_failures = [aws_iam_role_policy.relay_kafka]
}

run "too_many_delay_topics_or_secrets" {
  command = plan

  variables {
    delay_topics = [for i in range(20) : "delay.team-${i}"]
    secrets      = { for i in range(150) : "SECRET_${i}" => "arn:aws:ssm:eu-central-1:123456789012:parameter/delayline/secret-${i}" }
  }

  expect_failures = [aws_iam_role_policy.relay_kafka, aws_iam_role_policy.execution]
}

run "too_long_targets" {
  command = plan

  variables {
    targets_allowed = [for i in range(160) : format("%0249d", i)]
  }

  expect_failures = [aws_iam_policy.relay_targets]
}

run "too_long_targets_for_an_operator" {
  command = plan

  variables {
    targets_allowed = [for i in range(40) : format("%0180d", i)]
  }

  expect_failures = [output.operator_write_policies]
}

run "the_parts_are_named_in_the_first_plan" {
  command = plan

  variables {
    targets_allowed = [for i in range(20) : "payments.settlement.requested.v${i}"]
  }

  assert {
    condition     = join(" ", keys(output.operator_write_policies)) == "base topics-1 topics-2"
    error_message = "for_each needs the names of the parts."
  }
}

run "four_targets" {
  variables {
    targets_allowed = ["orders.timeouts", "payments.retries", "mail.reminders", "billing.invoices", "delayline-smoke"]
  }

  assert {
    condition     = length(output.operator_write_policy) <= 6144
    error_message = "operator_write_policy has ${length(output.operator_write_policy)} characters."
  }
  assert {
    condition = length(distinct([
      for statements in [
        local.operator_statements.write,
        jsondecode(output.operator_write_policy).Statement,
        flatten([for part in output.operator_write_policies : jsondecode(part).Statement]),
        ] : toset(flatten([
          for statement in statements : [
            for pair in setproduct(statement.Action, statement.Resource) : jsonencode([pair, try(statement.Condition, null)])
            if pair[1] == "*" || startswith(pair[0], try(split(":", pair[1])[2], ""))
      ]]))
    ])) == 1
    error_message = "The single policy and the parts must allow exactly what the statements allow."
  }
  assert {
    condition     = contains(range(200), local.relay_other_policies_size - (length(aws_iam_role_policy.relay.policy) + length(aws_iam_role_policy.relay_bucket.policy)))
    error_message = "relay_other_policies_size is ${local.relay_other_policies_size}, but must be just above ${length(aws_iam_role_policy.relay.policy) + length(aws_iam_role_policy.relay_bucket.policy)}."
  }
}

run "the_most_inline_targets" {
  variables {
    targets_allowed = [for i in range(26) : "payments.settlement.requested.v${i}"]
    msk_cluster     = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/platform-events-production-eu-central-1/3f2b8c1e-7a4d-4e9b-b6c5-0d1e2f3a4b5c-14" }
  }

  assert {
    condition     = length(aws_iam_role_policy.relay.policy) + length(aws_iam_role_policy.relay_bucket.policy) + length(aws_iam_role_policy.relay_kafka[0].policy) <= 10240
    error_message = "The relay's inline policies are too large."
  }
  assert {
    condition     = length(aws_iam_policy.relay_targets) == 0
    error_message = "A short list of targets needs no managed policy."
  }
}

run "the_most_targets" {
  variables {
    targets_allowed = [for i in range(160) : "payments.settlement.requested.v${i}"]
    msk_cluster     = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/platform-events-production-eu-central-1/3f2b8c1e-7a4d-4e9b-b6c5-0d1e2f3a4b5c-14" }
    delay_topics    = [for i in range(8) : "delay.team-${i}"]
    secrets         = { for i in range(137) : "SECRET_${i}" => "arn:aws:ssm:eu-central-1:123456789012:parameter/delayline/key-${i}" }
  }

  assert {
    condition     = length(aws_iam_role_policy.relay.policy) + length(aws_iam_role_policy.relay_bucket.policy) + length(aws_iam_role_policy.relay_kafka[0].policy) <= 10240
    error_message = "The relay's inline policies are too large."
  }
  assert {
    condition     = length(aws_iam_role_policy.setup_kafka[0].policy) <= 10240 && length(aws_iam_role_policy.execution.policy) <= 10240
    error_message = "The policy of the setup role or the execution role is too large."
  }
  assert {
    condition = alltrue([
      for policy in concat(
        aws_iam_policy.relay_targets[*].policy, values(output.operator_read_policies), values(output.operator_write_policies),
        values(output.producer_policies), [output.bucket_read_policy],
      ) : length(policy) <= 6144
    ]) && length(output.operator_write_policies) <= 10
    error_message = "A role can have ten managed policies of 6,144 characters."
  }
  assert {
    condition = alltrue([
      for policies in [aws_iam_policy.relay_targets[*].policy, values(output.operator_read_policies), values(output.operator_write_policies)] :
      alltrue([for target in var.targets_allowed : strcontains(join("", policies), "-14/${target}\"")])
    ])
    error_message = "The relay and both operators need every target."
  }
}

# Terraform destroys the state after the last run.
run "allow_the_cleanup" {
  variables {
    deletion_protection = false
  }
}
