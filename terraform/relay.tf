resource "aws_ecr_repository" "relay" {
  name                 = var.name
  image_tag_mutability = "IMMUTABLE"
  force_delete         = !var.deletion_protection

  image_scanning_configuration {
    scan_on_push = true
  }
}

resource "aws_ecr_lifecycle_policy" "relay" {
  repository = aws_ecr_repository.relay.name
  policy = jsonencode({
    rules = [{
      rulePriority = 1
      description  = "The last 500 images: the one that runs must be among them, as new tasks need it"
      selection    = { tagStatus = "any", countType = "imageCountMoreThan", countNumber = 500 }
      action       = { type = "expire" }
    }]
  })
}

resource "aws_cloudwatch_log_group" "relay" {
  name              = "/delayline/${var.name}"
  retention_in_days = var.log_retention_days
  kms_key_id        = var.kms_key_arn
}

locals {
  msk_login = {
    DELAYLINE_KAFKA_SECURITY_PROTOCOL                  = "SASL_SSL"
    DELAYLINE_KAFKA_SASL_MECHANISM                     = "AWS_MSK_IAM"
    DELAYLINE_KAFKA_SASL_JAAS_CONFIG                   = "software.amazon.msk.auth.iam.IAMLoginModule required;"
    DELAYLINE_KAFKA_SASL_CLIENT_CALLBACK_HANDLER_CLASS = "software.amazon.msk.auth.iam.IAMClientCallbackHandler"
  }

  # MSK Serverless does not allow min.insync.replicas. Its cluster IDs end in -s and a number.
  msk_serverless = can(regex("-s\\d+$", var.msk_cluster.arn)) || strcontains(var.kafka_bootstrap_servers, ".kafka-serverless.")

  # Settings derived from variables other than `settings`
  given = merge(local.bucket_settings, {
    DELAYLINE_KAFKA_BOOTSTRAP_SERVERS = var.kafka_bootstrap_servers
    DELAYLINE_TOPIC                   = join(",", var.delay_topics)
    DELAYLINE_GROUP_ID                = local.group_id
    DELAYLINE_TARGETS_ALLOWED         = join(",", var.targets_allowed)
    DELAYLINE_DELAY_QUEUE             = aws_sqs_queue.delay.name
    DELAYLINE_TICK_QUEUE              = aws_sqs_queue.ticks.name
    DELAYLINE_TABLE                   = aws_dynamodb_table.parked.name
    DELAYLINE_CLOUDWATCH_NAMESPACE    = var.name
  })
  burst_settings = var.burst_queue == "off" ? {} : {
    DELAYLINE_BURST_QUEUE  = aws_sqs_queue.burst.name
    DELAYLINE_BURST_WRITES = var.burst_queue == "on" ? "on" : "off"
  }
  forecast_settings = !var.burst_forecast ? {} : {
    DELAYLINE_MAX_REPLICAS = tostring(var.tasks.max)
    DELAYLINE_REPLICA_RATE = tostring(local.replica_rate)
  }
  metric_settings = var.monitoring == "full" ? {} : { DELAYLINE_CLOUDWATCH_METRICS = "alarms" }

  # `settings` overrides the entries before it.
  environment = merge(
    var.msk_cluster == null ? {} : local.msk_login, local.forecast_settings, local.metric_settings, local.endpoint_settings,
    local.rack_settings, var.settings, local.given, local.burst_settings,
  )

  # The records per second that a new task delivers in its first burst, by CPU units; see docs/operator/capacity.md.
  # A larger task gets the rate of the largest size that was measured.
  first_burst_rates = { 256 = 600, 512 = 5000, 1024 = 10000 }
  replica_rate      = lookup(local.first_burst_rates, var.cpu, max(values(local.first_burst_rates)...))

  stop_seconds = tonumber(trimsuffix(lookup(var.settings, "DELAYLINE_SHUTDOWN_BUDGET", "25s"), "s"))

  # Shared by the relay and the setup task. The JVM is the image's entry point, so it receives SIGTERM directly.
  container = {
    name                   = "relay"
    image                  = "${aws_ecr_repository.relay.repository_url}:${coalesce(var.image_tag, "none")}"
    essential              = true
    readonlyRootFilesystem = true
    user                   = "10001:10001"
    environment            = [for name, value in local.environment : { name = name, value = value }]
    secrets                = [for name, arn in var.secrets : { name = name, valueFrom = arn }]
    logConfiguration = {
      logDriver = "awslogs"
      options = {
        awslogs-group         = aws_cloudwatch_log_group.relay.name
        awslogs-region        = local.region
        awslogs-stream-prefix = "relay"
        mode                  = "non-blocking" # a CloudWatch Logs outage must not delay records
      }
    }
  }
}

resource "aws_ecs_cluster" "this" {
  name = var.name

  setting {
    name  = "containerInsights"
    value = var.monitoring == "full" ? "enabled" : "disabled" # publishes the task counts that alarms use
  }
}

resource "aws_ecs_cluster_capacity_providers" "spot" {
  count = var.spot ? 1 : 0

  cluster_name       = aws_ecs_cluster.this.name
  capacity_providers = ["FARGATE", "FARGATE_SPOT"]
}

resource "aws_ecs_task_definition" "relay" {
  family                   = var.name
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = var.cpu
  memory                   = var.memory
  execution_role_arn       = aws_iam_role.execution.arn
  task_role_arn            = aws_iam_role.relay.arn
  skip_destroy             = true # rollback needs the previous revision

  runtime_platform {
    operating_system_family = "LINUX"
    cpu_architecture        = var.architecture
  }

  container_definitions = jsonencode([merge(local.container, {
    memory       = var.memory # the JVM sizes its heap from this limit
    stopTimeout  = local.stop_seconds + 5
    portMappings = [{ containerPort = 8080, hostPort = 8080, protocol = "tcp" }]
    healthCheck = {
      command     = ["CMD", "/opt/delayline/healthy"]
      interval    = 10
      timeout     = 5
      retries     = 3
      startPeriod = 60
    }
  })])

  depends_on = [data.aws_s3_objects.left_over]

  lifecycle {
    precondition {
      condition     = length(setintersection(keys(var.settings), keys(local.given))) == 0
      error_message = "Remove these keys from `settings` and use their dedicated variables: ${join(", ", setintersection(keys(var.settings), keys(local.given)))}."
    }
  }
}

# One-off task, run by terraform/start, that creates missing topics.
resource "aws_ecs_task_definition" "setup" {
  family                   = "${var.name}-setup"
  requires_compatibilities = ["FARGATE"]
  network_mode             = "awsvpc"
  cpu                      = 512
  memory                   = 1024
  execution_role_arn       = aws_iam_role.execution.arn
  task_role_arn            = aws_iam_role.setup.arn

  runtime_platform {
    operating_system_family = "LINUX"
    cpu_architecture        = var.architecture
  }

  container_definitions = jsonencode([merge(local.container, {
    memory = 1024
    command = concat(
      ["setup", "--partitions", tostring(var.partitions), "--replication", tostring(var.replication)],
      var.partitions < 8 ? ["--dead-letter-partitions", tostring(var.partitions)] : [],
      ["--topic-config", "message.timestamp.type=LogAppendTime"], # delays count from when a record arrived
      local.msk_serverless ? [] : ["--topic-config", "min.insync.replicas=${var.replication >= 3 ? 2 : 1}"],
    )
  })])
}

resource "aws_ecs_service" "relay" {
  name                               = var.name
  cluster                            = aws_ecs_cluster.this.id
  task_definition                    = aws_ecs_task_definition.relay.arn
  launch_type                        = var.spot ? null : "FARGATE"
  force_new_deployment               = var.spot ? true : null # ECS requires it to change capacity providers
  desired_count                      = 0                      # until terraform/start, as tasks need an image and topics
  deployment_minimum_healthy_percent = 100
  deployment_maximum_percent         = 200
  propagate_tags                     = "SERVICE"
  wait_for_steady_state              = true

  dynamic "capacity_provider_strategy" {
    for_each = aws_ecs_cluster_capacity_providers.spot

    content {
      capacity_provider = "FARGATE_SPOT"
      weight            = 1
    }
  }

  deployment_circuit_breaker {
    enable   = true
    rollback = true
  }

  network_configuration {
    subnets          = local.subnet_ids
    security_groups  = [aws_security_group.relay.id]
    assign_public_ip = var.assign_public_ip
  }

  # A deployment that adds a secret, a topic or an endpoint needs access to it before its tasks start.
  depends_on = [
    aws_iam_role_policy.execution, aws_iam_role_policy.relay, aws_iam_role_policy.relay_bucket, aws_iam_role_policy.relay_kafka,
    aws_vpc_security_group_ingress_rule.sqs_endpoint,
  ]

  lifecycle {
    ignore_changes = [desired_count] # auto scaling sets it

    precondition {
      condition     = length(local.subnet_ids) > 0 || length(local.unsupported_subnet_ids) == 0
      error_message = "Fargate does not run ${var.architecture} tasks in the zones of ${join(", ", local.unsupported_subnet_ids)}. Add a subnet in another zone to subnet_ids."
    }

    # A service that has rolled back also reaches a steady state.
    postcondition {
      condition     = self.task_definition == aws_ecs_task_definition.relay.arn
      error_message = "The deployment failed and ECS rolled back to the previous version. See the service's events and log for the cause."
    }

    postcondition {
      condition     = var.image_tag != null || self.desired_count == 0
      error_message = "Tasks are running, so image_tag is required. Pass -var image_tag=…; `terraform output image_tag` shows the current tag."
    }
  }
}
