# The relay's least-privilege task role. A test in `service` compares it with the calls that the code makes.
resource "aws_iam_role" "relay" {
  name               = "${var.name}-relay"
  assume_role_policy = data.aws_iam_policy_document.task.json
}

resource "aws_iam_role_policy" "relay" {
  name   = "waiting"
  role   = aws_iam_role.relay.name
  policy = jsonencode({ Version = "2012-10-17", Statement = concat(local.relay_statements, local.key_statements) })
}

locals {
  relay_statements = [
    {
      Sid      = "DelayQueueAndTicks"
      Effect   = "Allow"
      Resource = [aws_sqs_queue.delay.arn, aws_sqs_queue.burst.arn, aws_sqs_queue.ticks.arn]
      Action = [
        "sqs:ChangeMessageVisibility",
        "sqs:DeleteMessage",
        "sqs:GetQueueAttributes",
        "sqs:GetQueueUrl",
        "sqs:ListQueueTags",
        "sqs:ReceiveMessage",
        "sqs:SendMessage",
      ]
    },
    {
      Sid       = "QueueOwner"
      Effect    = "Allow"
      Resource  = [aws_sqs_queue.delay.arn, aws_sqs_queue.burst.arn, aws_sqs_queue.ticks.arn]
      Action    = ["sqs:TagQueue"]
      Condition = { "ForAllValues:StringEquals" = { "aws:TagKeys" = keys(local.queue_tags) } }
    },
    {
      Sid      = "Table"
      Effect   = "Allow"
      Resource = [aws_dynamodb_table.parked.arn]
      Action = [
        "dynamodb:BatchWriteItem",
        "dynamodb:DeleteItem",
        "dynamodb:DescribeTable",
        "dynamodb:DescribeTimeToLive",
        "dynamodb:GetItem",
        "dynamodb:PutItem",
        "dynamodb:Query",
        "dynamodb:UpdateItem",
      ]
    },
    {
      Sid       = "SharedReads"
      Effect    = "Allow"
      Resource  = [aws_dynamodb_table.parked.arn]
      Action    = ["dynamodb:PartiQLSelect"]
      Condition = { BoolIfExists = { "dynamodb:FullTableScan" = "false" } }
    },
    {
      Sid       = "Metrics"
      Effect    = "Allow"
      Resource  = ["*"] # metrics have no ARN; the condition restricts the namespace
      Action    = ["cloudwatch:PutMetricData"]
      Condition = { StringEquals = { "cloudwatch:namespace" = var.name } }
    },
  ]
  key_statements = var.kms_key_arn == null ? [] : [{
    Sid      = "Key"
    Effect   = "Allow"
    Resource = [var.kms_key_arn]
    Action   = ["kms:Decrypt", "kms:GenerateDataKey"]
  }]
}

# Whatever `s3_tier` is, the tasks of the previous deployment may still read and write.
resource "aws_iam_role_policy" "relay_bucket" {
  name = "bucket"
  role = aws_iam_role.relay.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid      = "Objects"
        Effect   = "Allow"
        Resource = ["${aws_s3_bucket.tier.arn}/*"]
        Action   = ["s3:GetObject", "s3:PutObject"]
      },
      {
        Sid      = "Bucket"
        Effect   = "Allow"
        Resource = [aws_s3_bucket.tier.arn]
        Action   = ["s3:GetLifecycleConfiguration", "s3:ListBucket"] # without ListBucket, a missing object is reported as 403
      },
    ]
  })

  # No object may be written with another key, or before a rule expires it.
  depends_on = [aws_s3_bucket_server_side_encryption_configuration.tier, aws_s3_bucket_lifecycle_configuration.tier]
}

locals {
  relay_kafka_policy = local.msk == null ? "" : jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid      = "Cluster"
        Effect   = "Allow"
        Resource = [local.msk.cluster]
        Action   = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster", "kafka-cluster:WriteDataIdempotently"]
      },
      {
        Sid      = "Read"
        Effect   = "Allow"
        Resource = [for topic in var.delay_topics : "${local.msk.topic}/${topic}"]
        Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"]
      },
      {
        Sid      = "Group"
        Effect   = "Allow"
        Resource = ["${local.msk.group}/${local.group_id}"]
        Action   = ["kafka-cluster:AlterGroup", "kafka-cluster:DescribeGroup"]
      },
      {
        Sid      = "OtherGroups" # shows whether another installation reads the delay topics
        Effect   = "Allow"
        Resource = ["${local.msk.group}/*"]
        Action   = ["kafka-cluster:DescribeGroup"]
      },
      {
        Sid      = "Write"
        Effect   = "Allow"
        Resource = [for topic in distinct(concat(local.dead_letter_topics, local.events_topics, local.inline_targets)) : "${local.msk.topic}/${topic}"]
        Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:WriteData"]
      },
      {
        Sid      = "Sizes"
        Effect   = "Allow"
        Resource = [for topic in local.own_topics : "${local.msk.topic}/${topic}"]
        Action   = ["kafka-cluster:DescribeTopicDynamicConfiguration"]
      },
    ]
  })

  # The role's other policies are unknown in the first plan. tests/policy-sizes.tftest.hcl compares this upper bound with them.
  relay_other_policies_size = sum([
    1350 + 9 * length("${var.name}${local.partition}${local.region}"),
    320 + 2 * length("${var.name}${local.partition}${local.region}"),
    length(jsonencode(local.key_statements)),
  ])
}

resource "aws_iam_role_policy" "relay_kafka" {
  count = local.msk == null ? 0 : 1

  name   = "kafka"
  role   = aws_iam_role.relay.name
  policy = local.relay_kafka_policy

  depends_on = [aws_iam_role_policy_attachment.relay_targets] # a target leaves this policy only after another one allows it

  lifecycle {
    precondition {
      condition     = length(local.relay_kafka_policy) + local.relay_other_policies_size <= local.inline_policies_limit
      error_message = "The relay's inline policies need about ${length(local.relay_kafka_policy) + local.relay_other_policies_size} characters, and IAM allows ${local.inline_policies_limit}. Use fewer or shorter delay_topics and dead-letter topics, or globs in targets_allowed."
    }
    precondition {
      condition     = length(var.targets_allowed) <= local.max_targets
      error_message = "targets_allowed has ${length(var.targets_allowed)} entries, and the IAM policies of a role hold at most ${local.max_targets}. Replace names with globs, such as orders.*."
    }
  }
}
