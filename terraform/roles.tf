locals {
  # IAM's limits in characters: for one managed policy, and for all inline policies of a role together
  managed_policy_limit  = 6144
  inline_policies_limit = 10240

  topics_per_policy = 20
}

data "aws_iam_policy_document" "task" {
  statement {
    actions = ["sts:AssumeRole"]

    principals {
      type        = "Service"
      identifiers = ["ecs-tasks.amazonaws.com"]
    }

    condition {
      test     = "StringEquals"
      variable = "aws:SourceAccount"
      values   = [local.account]
    }
  }
}

# Only the setup task may create topics. Its policy names fewer topics than the relay's, so it fits whenever that does.
resource "aws_iam_role" "setup" {
  name               = "${var.name}-setup"
  assume_role_policy = data.aws_iam_policy_document.task.json
}

# Kafka permissions for MSK with IAM authentication
locals {
  msk = var.msk_cluster == null ? null : {
    cluster = var.msk_cluster.arn
    topic   = replace(var.msk_cluster.arn, ":cluster/", ":topic/")
    group   = replace(var.msk_cluster.arn, ":cluster/", ":group/")

    transactional_id = replace(var.msk_cluster.arn, ":cluster/", ":transactional-id/")
  }
  own_topics = concat(var.delay_topics, local.dead_letter_topics)
}

resource "aws_iam_role_policy" "setup_kafka" {
  count = local.msk == null ? 0 : 1

  name = "kafka"
  role = aws_iam_role.setup.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid      = "Cluster"
        Effect   = "Allow"
        Resource = [local.msk.cluster]
        Action   = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster"]
      },
      {
        Sid      = "Create"
        Effect   = "Allow"
        Resource = [for topic in concat(local.own_topics, local.events_topics) : "${local.msk.topic}/${topic}"]
        Action   = ["kafka-cluster:CreateTopic", "kafka-cluster:DescribeTopic"]
      },
      {
        Sid      = "DefaultRetention" # a new topic keeps the cluster's default if that is longer
        Effect   = "Allow"
        Resource = [for topic in local.own_topics : "${local.msk.topic}/${topic}"]
        Action   = ["kafka-cluster:DescribeTopicDynamicConfiguration"]
      },
    ]
  })
}

# Task execution role
resource "aws_iam_role" "execution" {
  name               = "${var.name}-execution"
  assume_role_policy = data.aws_iam_policy_document.task.json
}

locals {
  parameters = distinct([for arn in values(var.secrets) : arn if strcontains(arn, ":ssm:")])
  # A reference may select a JSON key (ARN:KEY::), but the permission applies to the whole secret.
  passwords = distinct([for arn in values(var.secrets) : join(":", slice(split(":", arn), 0, 7)) if strcontains(arn, ":secretsmanager:")])
}

resource "aws_iam_role_policy" "execution" {
  name = "start"
  role = aws_iam_role.execution.name
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = concat(
      [
        {
          Sid      = "Login"
          Effect   = "Allow"
          Resource = ["*"] # the action has no resource-level permissions
          Action   = ["ecr:GetAuthorizationToken"]
        },
        {
          Sid      = "Image"
          Effect   = "Allow"
          Resource = [aws_ecr_repository.relay.arn]
          Action   = ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"]
        },
        {
          Sid      = "Log"
          Effect   = "Allow"
          Resource = ["${aws_cloudwatch_log_group.relay.arn}:*"]
          Action   = ["logs:CreateLogStream", "logs:PutLogEvents"]
        },
      ],
      length(local.parameters) == 0 ? [] : [{
        Sid      = "Parameters"
        Effect   = "Allow"
        Resource = local.parameters
        Action   = ["ssm:GetParameters"]
      }],
      length(local.passwords) == 0 ? [] : [{
        Sid      = "Secrets"
        Effect   = "Allow"
        Resource = local.passwords
        Action   = ["secretsmanager:GetSecretValue"]
      }],
      var.kms_key_arn == null || length(var.secrets) == 0 ? [] : [{
        Sid      = "Key"
        Effect   = "Allow"
        Resource = [var.kms_key_arn]
        Action   = ["kms:Decrypt"]
      }],
    )
  })

  lifecycle {
    # The policy is unknown in the first plan. Beside the secrets' ARNs, it has under 1,000 characters.
    precondition {
      condition     = length(jsonencode([local.parameters, local.passwords])) + 1000 <= local.inline_policies_limit
      error_message = "The ARNs in secrets exceed IAM's limit of ${local.inline_policies_limit} characters for the execution role's policy. Keep several values as JSON keys of one Secrets Manager secret."
    }
  }
}
