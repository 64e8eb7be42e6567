# Holds records due in more than 15 minutes.
resource "aws_dynamodb_table" "parked" {
  name                        = var.name
  billing_mode                = var.table_provisioned == null ? "PAY_PER_REQUEST" : "PROVISIONED"
  read_capacity               = try(var.table_provisioned.read.min, null)
  write_capacity              = try(var.table_provisioned.write.min, null)
  hash_key                    = "pk"
  range_key                   = "sk"
  deletion_protection_enabled = var.deletion_protection

  attribute {
    name = "pk"
    type = "S"
  }

  attribute {
    name = "sk"
    type = "S"
  }

  # TTL only cleans up: rows expire DELAYLINE_TTL_GRACE after their due time.
  ttl {
    attribute_name = "expiresAt"
    enabled        = true
  }

  point_in_time_recovery {
    enabled = true
  }

  server_side_encryption {
    enabled     = var.kms_key_arn != null # false still encrypts, with an AWS owned key
    kms_key_arn = var.kms_key_arn
  }

  dynamic "on_demand_throughput" {
    for_each = var.table_max_units[*]
    content {
      max_read_request_units  = on_demand_throughput.value.read
      max_write_request_units = on_demand_throughput.value.write
    }
  }

  # Terraform deletes the table before these queues, so its protection saves them even if the module is no longer in the configuration.
  depends_on = [aws_sqs_queue.delay, aws_sqs_queue.burst]

  lifecycle {
    ignore_changes = [read_capacity, write_capacity] # auto scaling sets them
  }
}

resource "aws_appautoscaling_target" "table" {
  for_each = var.table_provisioned == null ? {} : {
    Read  = var.table_provisioned.read
    Write = var.table_provisioned.write
  }

  service_namespace  = "dynamodb"
  resource_id        = "table/${aws_dynamodb_table.parked.name}"
  scalable_dimension = "dynamodb:table:${each.key}CapacityUnits"
  min_capacity       = each.value.min
  max_capacity       = each.value.max
}

resource "aws_appautoscaling_policy" "table" {
  for_each = aws_appautoscaling_target.table

  name               = "${var.name}-${lower(each.key)}"
  policy_type        = "TargetTrackingScaling"
  service_namespace  = each.value.service_namespace
  resource_id        = each.value.resource_id
  scalable_dimension = each.value.scalable_dimension

  target_tracking_scaling_policy_configuration {
    target_value = 70 # percent utilization

    predefined_metric_specification {
      predefined_metric_type = "DynamoDB${each.key}CapacityUtilization"
    }
  }
}
