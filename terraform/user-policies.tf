# The statements of the IAM policies for operators and producers. The module only outputs them; operator-policies.tf arranges them.
# OperatorPolicyTest in `ops` compares them with the calls that the commands make, and tests/policies with the runbooks.

locals {
  queue_arns   = [aws_sqs_queue.delay.arn, aws_sqs_queue.burst.arn, aws_sqs_queue.ticks.arn]
  tasks_arn    = "${replace(aws_ecs_cluster.this.arn, ":cluster/", ":task/")}/*"
  copies_arn   = "${aws_dynamodb_table.parked.arn}-restored*" # the tables that `recover` reads
  bucket_arns  = [aws_s3_bucket.tier.arn, "${aws_s3_bucket.tier.arn}/*"]
  smoke_topic  = "delayline-smoke"
  setup_topics = concat(local.own_topics, local.events_topics, [local.smoke_topic])

  operator_topics = distinct(concat(local.setup_topics, var.targets_allowed))
}

# An operator who changes nothing
locals {
  operator_read_statements = [
    for statement in concat(
      [
        { Resource = local.queue_arns, Action = ["sqs:GetQueueAttributes", "sqs:GetQueueUrl"] },
        {
          Resource = [aws_dynamodb_table.parked.arn, local.copies_arn]
          Action = [
            "dynamodb:DescribeContinuousBackups", "dynamodb:DescribeTable", "dynamodb:DescribeTimeToLive",
            "dynamodb:GetItem", "dynamodb:Query", "dynamodb:Scan",
          ]
        },
        { Resource = [aws_dynamodb_table.parked.arn], Action = ["dynamodb:PartiQLSelect"] },
        { Resource = local.bucket_arns, Action = ["s3:GetObject", "s3:ListBucket"] },
        { Resource = [aws_ecs_service.relay.id, local.tasks_arn], Action = ["ecs:DescribeServices", "ecs:DescribeTasks"] },
        { Resource = ["*"], Action = ["ecs:ListTasks"], Condition = { ArnEquals = { "ecs:cluster" = aws_ecs_cluster.this.arn } } },
        { Resource = ["${aws_cloudwatch_log_group.relay.arn}:*"], Action = ["logs:FilterLogEvents"] },
        { Resource = [aws_ecr_repository.relay.arn], Action = ["ecr:DescribeImages"] },
        # These actions have no resource-level permissions.
        {
          Resource = ["*"]
          Action = [
            "application-autoscaling:DescribeScalableTargets", "cloudwatch:GetMetricStatistics",
            "dynamodb:DescribeLimits", "dynamodb:ListBackups", "ecs:DescribeTaskDefinition",
          ]
        },
      ],
      [for key in var.kms_key_arn[*] : { Resource = [key], Action = ["kms:Decrypt"] }],
      flatten([for msk in local.msk[*] : [
        { Resource = [msk.cluster], Action = ["kafka-cluster:Connect", "kafka-cluster:DescribeCluster"] },
        {
          # `find`, `watch` and `recover` read the targets.
          Resource = [for topic in local.operator_topics : "${msk.topic}/${topic}"]
          Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:DescribeTopicDynamicConfiguration", "kafka-cluster:ReadData"]
        },
        # `check` looks for another installation's group on the delay topics.
        # kafka-transactions.sh omits a transaction that it may not describe, and then reports it as hanging.
        { Resource = ["${msk.group}/*", "${msk.transactional_id}/*"], Action = ["kafka-cluster:DescribeGroup", "kafka-cluster:DescribeTransactionalId"] },
        # MSK lists AlterGroup as a requirement of ReadData. The commands join no group, and no installation can have this name.
        { Resource = ["${msk.group}/${local.group_id}.operator"], Action = ["kafka-cluster:AlterGroup"] },
      ]]),
    ) : merge({ Effect = "Allow" }, statement)
  ]
}

# What an operator needs in addition to make changes. `check` tries the relay's calls, so this includes the relay's permissions.
# `purge` needs one of them, dynamodb:UpdateItem.
locals {
  operator_write_statements = [
    for statement in concat(
      # An operator may scan anyway, and tags a recreated queue. Without the relay's conditions, these actions repeat no ARN.
      [for statement in local.relay_statements : statement if !contains(["QueueOwner", "SharedReads"], statement.Sid)],
      [{ Resource = local.queue_arns, Action = ["sqs:TagQueue"] }],
      local.key_statements,
      local.recovery_statements,
      [
        { Resource = [aws_dynamodb_table.parked.arn], Action = ["dynamodb:UpdateTable", "dynamodb:UpdateTimeToLive"] },
        { Resource = local.bucket_arns, Action = ["s3:GetLifecycleConfiguration", "s3:PutObject"] },
        { Resource = [aws_ecs_service.relay.id, local.tasks_arn], Action = ["ecs:StopTask", "ecs:UpdateService"] },
        { Resource = [aws_appautoscaling_target.relay.arn], Action = ["application-autoscaling:RegisterScalableTarget"] },
        # RegisterScalableTarget validates these without an alarm name, which no alarm ARN matches.
        { Resource = ["*"], Action = ["cloudwatch:DeleteAlarms", "cloudwatch:DescribeAlarms", "cloudwatch:PutMetricAlarm"] },
      ],
      flatten([for msk in local.msk[*] : [
        { Resource = [msk.cluster], Action = ["kafka-cluster:WriteDataIdempotently"] },
        # `dead-letters resend` writes its markers to the dead-letter topics, and `smoke` creates its target.
        { Resource = [for topic in local.setup_topics : "${msk.topic}/${topic}"], Action = ["kafka-cluster:CreateTopic", "kafka-cluster:WriteData"] },
        {
          # `recover` sets expired offsets, and `dead-letters resend` uses a transaction.
          Resource = ["${msk.group}/${local.group_id}", "${msk.group}/${local.group_id}.operator", "${msk.transactional_id}/delayline-dead-letters-${local.group_id}"]
          Action   = ["kafka-cluster:AlterGroup", "kafka-cluster:AlterTransactionalId"]
        },
      ]]),
    ) : merge({ Effect = "Allow" }, statement)
  ]
}

# `recover` creates deleted resources as `setup --aws` does, and reads a copy of the table that the operator has restored.
locals {
  recovery_statements = concat(
    [
      { Resource = local.queue_arns, Action = ["sqs:CreateQueue"] },
      { Resource = [aws_dynamodb_table.parked.arn], Action = ["dynamodb:CreateTable", "dynamodb:UpdateContinuousBackups"] },
      {
        # DynamoDB checks these on the source and on the copy. A deleted table leaves a backup.
        Resource = [aws_dynamodb_table.parked.arn, "${aws_dynamodb_table.parked.arn}/backup/*", local.copies_arn]
        Action   = ["dynamodb:RestoreTableFromBackup", "dynamodb:RestoreTableToPointInTime"]
      },
      {
        # A restore needs read and write permissions on its target.
        Resource = [local.copies_arn]
        Action   = ["dynamodb:BatchWriteItem", "dynamodb:DeleteItem", "dynamodb:DeleteTable", "dynamodb:PutItem", "dynamodb:UpdateItem"]
      },
      { Resource = local.bucket_arns, Action = ["s3:CreateBucket", "s3:PutBucketPolicy", "s3:PutLifecycleConfiguration"] },
    ],
    [for msk in local.msk[*] : {
      # The operator raises retention.ms, so that no record expires during the recovery, or where `check` advises it.
      Resource = [for topic in distinct(local.own_topics) : "${msk.topic}/${topic}"]
      Action   = ["kafka-cluster:AlterTopicDynamicConfiguration"]
    }],
    [for key in var.kms_key_arn[*] : {
      # The copy is encrypted with the table's key.
      Resource  = [key]
      Action    = ["kms:CreateGrant", "kms:DescribeKey", "kms:Encrypt", "kms:ReEncryptFrom", "kms:ReEncryptTo"]
      Condition = { StringLike = { "kms:ViaService" = "dynamodb.*.amazonaws.com" } }
    }],
  )
}

# A producer. Each delay topic has its own policy, so that DELAYLINE_TOPIC_TARGETS can limit a producer's targets.
locals {
  producer_statements = {
    for topic in distinct(var.delay_topics) : topic => [
      { Effect = "Allow", Resource = [local.msk.cluster], Action = ["kafka-cluster:Connect", "kafka-cluster:WriteDataIdempotently"] },
      { Effect = "Allow", Resource = ["${local.msk.topic}/${topic}"], Action = ["kafka-cluster:DescribeTopic", "kafka-cluster:WriteData"] },
    ] if local.msk != null
  }
}
