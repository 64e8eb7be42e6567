locals {
  # A replica with another table refuses these queues. Replicas would set the tag themselves, which a plan would show as drift.
  queue_tags = { "delayline:table" = var.name }

  # A destroy-time provisioner can read only its own resource. See protection.tf.
  protected_queue_tags = merge(local.queue_tags, { "delayline:deletion-protection" = tostring(var.deletion_protection) })
}

# Holds records due within 15 minutes. No redrive policy: messages are received many times while their target is unavailable,
# and the relay dead-letters unreadable messages itself. The relay does not start if the queue has such a policy.
resource "aws_sqs_queue" "delay" {
  name                       = "${var.name}-delay"
  message_retention_seconds  = 1209600 # 14 days, the SQS maximum
  visibility_timeout_seconds = 20
  max_message_size           = var.queue_message_bytes
  sqs_managed_sse_enabled    = var.kms_key_arn == null ? true : null
  kms_master_key_id          = var.kms_key_arn
  tags                       = local.protected_queue_tags

  provisioner "local-exec" {
    when    = destroy
    command = try(self.tags["delayline:deletion-protection"], "") != "false" ? "echo This would delete the waiting messages. To allow it, first apply deletion_protection = false. && exit 1" : "exit 0"
  }
}

# Takes large bursts. It exists whatever `burst_queue` is, so that switching it off never deletes records.
# Records left in it raise the burst-queue-age alarm, and "drain" delivers them.
resource "aws_sqs_queue" "burst" {
  name                      = "${var.name}-burst"
  message_retention_seconds = 1209600
  max_message_size          = var.queue_message_bytes
  sqs_managed_sse_enabled   = var.kms_key_arn == null ? true : null
  kms_master_key_id         = var.kms_key_arn
  tags                      = local.protected_queue_tags

  provisioner "local-exec" {
    when    = destroy
    command = try(self.tags["delayline:deletion-protection"], "") != "false" ? "echo This would delete the waiting messages. To allow it, first apply deletion_protection = false. && exit 1" : "exit 0"
  }
}

# Carries shard assignments and one tick per minute. Every task sends the tick; FIFO deduplication keeps one.
resource "aws_sqs_queue" "ticks" {
  name                       = "${var.name}-ticks.fifo"
  fifo_queue                 = true
  message_retention_seconds  = 3600 # a newer tick supersedes older ones
  visibility_timeout_seconds = 300
  sqs_managed_sse_enabled    = var.kms_key_arn == null ? true : null
  kms_master_key_id          = var.kms_key_arn
  tags                       = local.queue_tags
}
