# The guards of `deletion_protection`. AWS cannot protect a queue, and `prevent_destroy` takes no variable, so a destroy-time
# provisioner fails instead. It reads the value that was last applied, as the protection of the table does.
#
# Terraform skips the guard below in two cases, which queues.tf and table.tf cover: a replacement with -target, and a removed module block.

resource "terraform_data" "deletion_protection" {
  input = var.deletion_protection

  provisioner "local-exec" {
    when    = destroy
    command = self.input ? "echo This would delete the waiting messages. To allow it, first apply deletion_protection = false. && exit 1" : "exit 0"
  }

  # Terraform destroys a resource before it changes anything that the resource depends on. These depend on all others in turn,
  # so a refusal leaves the whole installation running. terraform/check verifies that none is missing.
  depends_on = [
    aws_appautoscaling_policy.table, aws_cloudwatch_dashboard.this, aws_cloudwatch_metric_alarm.burst, aws_cloudwatch_metric_alarm.idle,
    aws_cloudwatch_metric_alarm.this, aws_ecr_lifecycle_policy.relay, aws_ecs_task_definition.setup, aws_iam_role_policy.setup_kafka,
    aws_s3_bucket_policy.tier, aws_vpc_endpoint.gateway, aws_vpc_security_group_egress_rule.anywhere,
    aws_vpc_security_group_ingress_rule.kafka, aws_vpc_security_group_ingress_rule.metrics, terraform_data.protected_name,
  ]

  lifecycle {
    # Creating a resource again that was deleted outside Terraform triggers nothing.
    replace_triggered_by = [aws_sqs_queue.delay.id, aws_sqs_queue.burst.id, aws_dynamodb_table.parked.id, aws_s3_bucket.tier.id]
  }
}

# Another name replaces everything. This refuses it in the plan already.
resource "terraform_data" "protected_name" {
  count = var.deletion_protection ? 1 : 0

  input = var.name

  lifecycle {
    ignore_changes = [input]

    postcondition {
      condition     = self.input == var.name
      error_message = "This state holds the installation \"${self.input}\", and the name \"${var.name}\" would delete its waiting messages. Set name = \"${self.input}\", or use another state for another installation. To delete the messages, first apply deletion_protection = false."
    }
  }
}
