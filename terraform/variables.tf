# General

variable "name" {
  description = <<-END
    Name prefix of all resources, and the Kafka consumer group. Must be unique in the account, across all regions, because IAM role
    names are global. Another name is another installation, without the waiting messages.
  END
  type        = string
  default     = "delayline"

  validation {
    condition     = can(regex("^[a-z][a-z0-9]*(-[a-z0-9]+)*$", var.name)) && length(var.name) >= 3 && length(var.name) <= 27 && !startswith(var.name, "sg-")
    error_message = "name must have 3 to 27 characters (a-z, 0-9, single inner hyphens), start with a letter and not start with sg-."
  }
}

variable "image_tag" {
  description = <<-END
    Tag of the relay image in this module's ECR repository. No task can run until it is set. Use the image and the module of the same
    release. To roll back, apply the previous tag.
  END
  type        = string
  default     = null

  validation {
    condition     = var.image_tag == null || can(regex("^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$", var.image_tag))
    error_message = "image_tag must have 1 to 128 characters (a-z, A-Z, 0-9, '_', '.', '-') and not start with '.' or '-'."
  }
}

# Kafka

variable "kafka_bootstrap_servers" {
  description = "Kafka bootstrap servers as comma-separated host:port pairs."
  type        = string

  validation {
    condition     = can(regex("^[^\\s,:]+:\\d+(,[^\\s,:]+:\\d+)*$", var.kafka_bootstrap_servers))
    error_message = "kafka_bootstrap_servers must be comma-separated host:port pairs without spaces."
  }
}

variable "msk_cluster" {
  description = <<-END
    The MSK cluster, if it uses IAM authentication. Configure other authentication with `settings` and `secrets`. Without it, the IAM
    policies do not cover Kafka; docs/operator/security.md lists the ACLs.
  END
  type        = object({ arn = string })
  default     = null

  validation {
    condition     = var.msk_cluster == null || can(regex("^arn:[^:]+:kafka:[^:]+:\\d{12}:cluster/[^/]+/[^/]+$", var.msk_cluster.arn))
    error_message = "msk_cluster.arn must have the form arn:aws:kafka:REGION:ACCOUNT:cluster/NAME/UUID."
  }
}

variable "kafka_security_group_ids" {
  description = "Broker security groups that get an ingress rule for the relay. If empty, you must allow the traffic yourself."
  type        = list(string)
  default     = []
}

variable "delay_topics" {
  description = <<-END
    Topics that producers write delayed records to. Each has a dead-letter topic named <topic>.dlt.
    Tasks refuse to start without a topic that has unread records. With `msk_cluster`, they can no longer see a removed topic,
    so first run `delayline setup --accept-change` with the new DELAYLINE_TOPIC.
  END
  type        = list(string)
  default     = ["delay"]

  validation {
    condition     = length(var.delay_topics) > 0 && alltrue([for topic in var.delay_topics : can(regex("^[A-Za-z0-9._-]{1,245}$", topic))])
    error_message = "delay_topics must not be empty, and each name must have 1 to 245 characters (a-z, A-Z, 0-9, '.', '_', '-')."
  }
}

variable "targets_allowed" {
  description = <<-END
    The topics that delayed records may be delivered to, as globs with '*' and '?', such as ["orders", "billing.*", "delayline-smoke"].
    A producer can write to all of them through the relay, and both operator policies can read them. `delayline smoke` needs
    delayline-smoke. With `msk_cluster`, IAM's size limits allow up to 160 entries.
    ["*"] allows every topic. Use it to upgrade an installation that had no list, and narrow it later, because the waiting messages
    of a target that is not listed become dead letters.
  END
  type        = list(string)
  nullable    = false

  validation {
    condition     = length(var.targets_allowed) > 0 && alltrue([for glob in var.targets_allowed : can(regex("^[A-Za-z0-9._*?-]{1,249}$", glob))])
    error_message = "targets_allowed must not be empty, and each glob must have 1 to 249 characters (a-z, A-Z, 0-9, '.', '_', '-', '*', '?')."
  }
}

variable "replication" {
  description = "Replication factor of the topics that the setup task creates. With 3 or more, min.insync.replicas is 2."
  type        = number
  default     = 3

  validation {
    condition     = var.replication >= 1 && var.replication <= 9
    error_message = "replication must be 1 to 9."
  }
}

variable "partitions" {
  description = <<-END
    Partitions of each delay topic that the setup task creates, which limit the tasks that read it. Dead-letter and events topics get
    as many, up to 8. Existing topics do not change. Kafka can add partitions later, but cannot remove them.
  END
  type        = number
  default     = 64
  nullable    = false

  validation {
    condition     = var.partitions >= 1 && var.partitions <= 100000 && floor(var.partitions) == var.partitions
    error_message = "partitions must be a whole number from 1 to 100000."
  }
}

# Network

variable "vpc_id" {
  description = "The relay's VPC, which must reach Kafka and the AWS APIs. Defaults to the account's default VPC."
  type        = string
  default     = null
}

variable "subnet_ids" {
  description = "The subnets of the relay, best in as many zones as Kafka has. By default all of the VPC. Subnets in zones where Fargate does not support `architecture` are left out."
  type        = list(string)
  default     = []
}

variable "assign_public_ip" {
  description = "Whether tasks get a public IP address. Required in subnets without a NAT gateway or VPC endpoints, such as those of a default VPC."
  type        = bool
  default     = false
}

variable "gateway_endpoints" {
  description = <<-END
    Creates free gateway endpoints, so that S3 and DynamoDB traffic bypasses the NAT gateway. Tasks with a public IP address do not
    need them. They apply to every subnet of these route tables, by default those of the relay's subnets.
    Creating one resets the open connections of all those subnets to that service, and changes their source addresses. Omit a service
    that already has an endpoint there, or the apply fails.
  END
  type = object({
    route_table_ids = optional(list(string))
    services        = optional(set(string), ["dynamodb", "s3"])
  })
  default = null

  validation {
    condition = alltrue([
      for endpoints in var.gateway_endpoints[*] :
      try(length(endpoints.route_table_ids), 1) > 0 && length(setsubtract(endpoints.services, ["dynamodb", "s3"])) == 0
    ])
    error_message = "gateway_endpoints needs at least one route table, and its services may only be dynamodb and s3."
  }
}

variable "fetch_from_own_zone" {
  description = <<-END
    Lets a task read the delay topics from a broker in its own Availability Zone, which saves 0.02 USD per GB. The brokers need
    `replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector`, and their zone's ID as `broker.rack`, which MSK
    sets. With other brokers, tasks read from the leaders.
  END
  type        = bool
  default     = false
}

variable "sqs_endpoint" {
  description = <<-END
    Creates an SQS interface endpoint in up to three zones, which only the relay uses. It costs 7.30 USD per zone and month, and 0.01
    USD per GB instead of a NAT gateway's 0.045, so in three zones it pays off above about 630 GB a month. Leave it off if tasks have
    a public IP address, or if the VPC already has an SQS endpoint with private DNS.
    This endpoint has no private DNS, so tasks use its own name. If it cannot be created, or tasks cannot reach SQS through it, set
    `sqs_endpoint = false`: they then use the NAT gateway.
  END
  type        = bool
  default     = false
  nullable    = false
}

variable "metrics_security_group_ids" {
  description = <<-END
    Security groups that may reach the tasks' HTTP port, which has no authentication. Metrics scrapers need it, and so do the hosts
    that run `delayline find`, `purge` or the console. By default none.
  END
  type        = list(string)
  default     = []
}

# The relay

variable "cpu" {
  description = "CPU units of a task; 1,024 are one vCPU."
  type        = number
  default     = 1024

  validation {
    condition     = contains([256, 512, 1024, 2048, 4096, 8192, 16384], var.cpu)
    error_message = "cpu must be 256, 512, 1024, 2048, 4096, 8192 or 16384."
  }
}

variable "memory" {
  description = "Task memory in MiB; 60 % is heap. Fargate allows 2 to 8 times `cpu` in steps of 1,024, with larger steps from 8,192 CPU units."
  type        = number
  default     = 2048

  validation {
    condition = contains(try({
      256   = range(1024, 2049, 1024)
      512   = range(1024, 4097, 1024)
      1024  = range(2048, 8193, 1024)
      2048  = range(4096, 16385, 1024)
      4096  = range(8192, 30721, 1024)
      8192  = range(16384, 61441, 4096)
      16384 = range(32768, 122881, 8192)
    }[var.cpu], [var.memory]), var.memory)
    error_message = "memory must be at least 1024 and 2 to 8 times cpu, in steps of 1024. Exceptions: cpu 4096 allows up to 30720; cpu 8192 up to 61440 in steps of 4096; cpu 16384 up to 122880 in steps of 8192."
  }
}

variable "architecture" {
  description = <<-END
    CPU architecture of the image: ARM64 (20 % cheaper) or X86_64. Tasks cannot start an image of the other architecture, so set
    X86_64 if you build on an Intel or AMD machine, or cross-build as service/Dockerfile describes.
  END
  type        = string
  default     = "ARM64"

  validation {
    condition     = contains(["ARM64", "X86_64"], var.architecture)
    error_message = "architecture must be ARM64 or X86_64."
  }
}

variable "tasks" {
  description = <<-END
    Minimum and maximum task count for auto scaling. With two tasks, delivery continues when one fails. Run terraform/start after
    changing `min`.
    A deployment runs up to twice `max`, which the region's Fargate vCPU quota must allow. A new account has 6 vCPUs; terraform/start
    compares them.
  END
  type        = object({ min = number, max = number })
  default     = { min = 2, max = 20 }

  validation {
    condition     = var.tasks.min >= 1 && var.tasks.min <= var.tasks.max && var.tasks.max <= 1000
    error_message = "tasks must satisfy 1 <= min <= max <= 1000."
  }
}

variable "spot" {
  description = <<-END
    Runs the tasks on Fargate Spot, which is up to 70 % cheaper and has its own vCPU quota. AWS can stop them at two minutes' notice,
    and ECS starts no replacement while Spot has no capacity. Records are late while no task runs.
    Choose it before the first apply. A later change can replace the ECS service: then apply a second time to restore auto scaling,
    and run terraform/start.
  END
  type        = bool
  default     = false
  nullable    = false
}

variable "burst_forecast" {
  description = <<-END
    Tells the relay `tasks.max` and the delivery rate of a task with this `cpu`, so that it reports a burst that needs more tasks.
    To use a rate that you have measured, put DELAYLINE_REPLICA_RATE in `settings`.
  END
  type        = bool
  default     = true
  nullable    = false
}

variable "scale_out_lag" {
  description = "The consumer lag of one task, in records, above which auto scaling adds tasks. No task is removed while the lag is above half of this."
  type        = number
  default     = 20000

  validation {
    condition     = var.scale_out_lag >= 1
    error_message = "scale_out_lag must be at least 1."
  }
}

variable "settings" {
  description = <<-END
    Additional environment variables of the relay; see docs/operator/configuration.md. An image does not start with a setting of a later release,
    so add one after the upgrade, and remove it before a rollback.
  END
  type        = map(string)
  default     = {}

  validation {
    condition     = can(regex("^\\d+[dhms]$", lookup(var.settings, "DELAYLINE_TTL_GRACE", "7d")))
    error_message = "DELAYLINE_TTL_GRACE must have a form like 7d or 168h, because an alarm threshold is computed from it."
  }
  validation {
    condition     = contains([for seconds in range(1, 116) : "${seconds}s"], lookup(var.settings, "DELAYLINE_SHUTDOWN_BUDGET", "25s"))
    error_message = "DELAYLINE_SHUTDOWN_BUDGET must be 1s to 115s, written in seconds: the ECS stop timeout is 5 s longer and limited to 120 s."
  }
}

variable "secrets" {
  description = "Secret environment variables, such as DELAYLINE_KAFKA_SASL_JAAS_CONFIG, each mapped to a Parameter Store or Secrets Manager ARN."
  type        = map(string)
  default     = {}

  validation {
    condition     = alltrue([for arn in values(var.secrets) : can(regex("^arn:[^:]+:(ssm:[^:]+:\\d{12}:parameter/|secretsmanager:[^:]+:\\d{12}:secret:).+", arn))])
    error_message = "Each value of secrets must be a Parameter Store or Secrets Manager ARN, not the secret itself."
  }
}

variable "log_retention_days" {
  description = "Retention of the relay's log group. Logs contain no payloads."
  type        = number
  default     = 30

  validation {
    condition     = contains([1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288, 3653], var.log_retention_days)
    error_message = "CloudWatch keeps logs for 1, 3, 5, 7, 14, 30, 60, 90, 120, 150, 180, 365, 400, 545, 731, 1096, 1827, 2192, 2557, 2922, 3288 or 3653 days."
  }
}

# Storage

variable "kms_key_arn" {
  description = <<-END
    Customer managed KMS key for the queues, table, bucket, logs and `secrets`. Its policy must allow logs.REGION.amazonaws.com and,
    with the pipeline, the roles <name>-build-plan and <name>-build-apply. By default, AWS encrypts them with its own keys, free of
    charge.
  END
  type        = string
  default     = null

  validation {
    condition     = var.kms_key_arn == null || can(regex("^arn:[^:]+:kms:[^:]+:\\d{12}:key/.+$", var.kms_key_arn))
    error_message = "kms_key_arn must have the form arn:aws:kms:REGION:ACCOUNT:key/ID. IAM policies cannot grant use of a key by alias ARN."
  }
}

variable "s3_tier" {
  description = <<-END
    Stores parked and large records in S3, which costs less under load. on: tasks write to the bucket and read it. read: they
    only read it. off: they ignore it. The bucket always exists, and is free while it is empty.
    To stop using it, apply read. The bucket's lifecycle rules then delete the objects, and off is refused until they have.
    Before you apply off, run `delayline setup --accept-change` without the DELAYLINE_S3_ settings. Otherwise tasks with off refuse to
    start, except in a rollback within a day of turning the tier on.
  END
  type        = string
  default     = "off"
  nullable    = false

  validation {
    condition     = contains(["off", "read", "on"], var.s3_tier)
    error_message = "s3_tier must be off, read or on."
  }
}

variable "burst_queue" {
  description = <<-END
    Sends large bursts to a second queue, so that they delay no other records, for 1 USD per task and month. on: tasks send to the
    queue and receive from it. drain: they only receive from it. off: they ignore it.
    To turn it off, apply drain, and apply off once the queue is empty, which normally takes 15 minutes. Until then, tasks with off
    refuse to start, and ECS rolls back.
  END
  type        = string
  default     = "on"
  nullable    = false

  validation {
    condition     = contains(["off", "drain", "on"], var.burst_queue)
    error_message = "burst_queue must be off, drain or on."
  }
}

variable "queue_message_bytes" {
  description = "The delay queue's maximum message size. A record is stored in the table in chunks if it compresses to more than 3/4 of this (196 KB by default) or 400 KB, whichever is less. Values above 262,144 need AWS provider 6.8 or later. Do not lower it while large records are waiting."
  type        = number
  default     = 262144

  validation {
    condition     = var.queue_message_bytes >= 131072 && var.queue_message_bytes <= 1048576
    error_message = "queue_message_bytes must be 131072 to 1048576."
  }
}

variable "table_max_units" {
  description = "Maximum on-demand read and write units per second, to cap the table's cost. Throttled writes overflow to the delay queue. Unlimited by default."
  type        = object({ read = number, write = number })
  default     = null

  validation {
    condition     = alltrue([for most in var.table_max_units[*] : most.read >= 1 && most.write >= 1])
    error_message = "table_max_units.read and table_max_units.write must be at least 1."
  }
}

variable "table_provisioned" {
  description = <<-END
    Switches the table to provisioned capacity, auto scaled between these read and write units per second. An existing table that
    switches starts with one unit, so raise its capacity before there is load.
  END
  type = object({
    read  = object({ min = number, max = number })
    write = object({ min = number, max = number })
  })
  default = null

  validation {
    condition     = var.table_provisioned == null || var.table_max_units == null
    error_message = "table_max_units applies only to on-demand tables. Remove it when setting table_provisioned."
  }
  validation {
    condition     = alltrue(flatten([for table in var.table_provisioned[*] : [for units in values(table) : units.min >= 1 && units.min <= units.max]]))
    error_message = "table_provisioned must satisfy 1 <= min <= max for read and write."
  }
}

variable "deletion_protection" {
  description = <<-END
    Refuses `terraform destroy`, another `name`, and any other change that would delete or replace a queue with waiting messages, the
    table or the bucket. To allow these, apply false first. A refused destroy clears only Terraform's outputs, which the next apply
    restores.
  END
  type        = bool
  default     = true
}

# Alarms

variable "monitoring" {
  description = <<-END
    full: all metrics, Container Insights and a dashboard. alarms: only the metrics that alarms use, which saves about 23 USD a month.
    Both have every alarm, and all metrics in /metrics and the console; task-alarms.tf describes the two alarms that differ.
  END
  type        = string
  default     = "full"
  nullable    = false

  validation {
    condition     = contains(["full", "alarms"], var.monitoring)
    error_message = "monitoring must be full or alarms."
  }
}

variable "alarm_topic_arns" {
  description = "SNS topics notified when an alarm fires or clears. Subscribe to them yourself. If empty, no notifications are sent."
  type        = list(string)
  default     = []
}

variable "morning_topic_arns" {
  description = "SNS topics for low-urgency alarms. Defaults to `alarm_topic_arns`."
  type        = list(string)
  default     = null

  validation {
    condition     = alltrue([for arn in concat(var.alarm_topic_arns, coalesce(var.morning_topic_arns, [])) : can(regex("^arn:[^:]+:sns:[^:]+:\\d{12}:[^:]+$", arn))])
    error_message = "alarm_topic_arns and morning_topic_arns must contain ARNs of the form arn:aws:sns:REGION:ACCOUNT:NAME."
  }
}

variable "cost_alarm_usd" {
  description = "Daily cost of SQS, DynamoDB and S3 requests, in USD, above which the cost alarm fires."
  type        = number
  default     = 50

  validation {
    condition     = var.cost_alarm_usd > 0
    error_message = "cost_alarm_usd must be greater than 0."
  }
}

variable "runbooks" {
  description = "URL or path of `ops/runbooks`, used in alarm descriptions."
  type        = string
  default     = "ops/runbooks"
}
