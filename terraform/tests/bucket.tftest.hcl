# Tests the S3 tier and the gateway endpoints. `tests/access` tests the applied bucket.

mock_provider "aws" {
  mock_data "aws_iam_policy_document" {
    defaults = { json = "{}" }
  }
}

variables {
  kafka_bootstrap_servers = "kafka:9098"
  targets_allowed         = ["orders"]
}

run "off_by_default" {
  command = plan

  assert {
    condition     = output.bucket_name == null && length(aws_vpc_endpoint.gateway) == 0
    error_message = "There must be no S3 tier or endpoint by default."
  }
  assert {
    condition     = !contains(keys(aws_cloudwatch_metric_alarm.this), "lost-slice") && !anytrue([for name in keys(local.environment) : strcontains(name, "S3")])
    error_message = "There must be no S3 alarm or setting by default."
  }
}

run "read_only_with_a_customer_key" {
  command = plan

  variables {
    s3_tier           = "read"
    kms_key_arn       = "arn:aws:kms:eu-central-1:123456789012:key/1"
    gateway_endpoints = { route_table_ids = ["rtb-1"], services = ["s3"] }
  }

  assert {
    condition     = local.environment.DELAYLINE_S3_BUCKET == aws_s3_bucket.tier.bucket && local.environment.DELAYLINE_S3_WRITES == "off"
    error_message = "The relay must know the bucket without writing to it."
  }
  assert {
    condition = alltrue([
      for rule in aws_s3_bucket_server_side_encryption_configuration.tier.rule :
      rule.bucket_key_enabled && rule.apply_server_side_encryption_by_default[0].kms_master_key_id == var.kms_key_arn
    ])
    error_message = "The bucket must use the customer managed key through a bucket key."
  }
  assert {
    condition     = !aws_s3_bucket.tier.force_destroy
    error_message = "Deletion protection must cover a bucket that has objects."
  }
  assert {
    condition     = toset(keys(aws_vpc_endpoint.gateway)) == toset(["s3"])
    error_message = "Only the requested endpoints may be created."
  }
}
