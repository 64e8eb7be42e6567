# The S3 tier, which holds the bytes of parked and large records. The bucket has no versioning or backup.
# The relay deletes no object, so delivered and cancelled records stay until a lifecycle rule expires them.
#
# The bucket, its rules and the permissions for it exist whatever `s3_tier` is, and an empty bucket is free. So turning the tier off
# deletes nothing, and ECS can always roll back to tasks that use the bucket.

locals {
  # An object's key starts with the days for which the relay needs it. A test in `service` compares this list with the code.
  retention_days = [32, 64, 128, 256, 512, 1024, 2048, 4096, 8192]

  bucket_settings = var.s3_tier == "off" ? {} : {
    DELAYLINE_S3_BUCKET = aws_s3_bucket.tier.bucket
    DELAYLINE_S3_WRITES = var.s3_tier == "on" ? "on" : "off"
  }
}

resource "aws_s3_bucket" "tier" {
  bucket        = "${var.name}-tier-${local.account}-${local.region}"
  force_destroy = !var.deletion_protection
}

resource "aws_s3_bucket_public_access_block" "tier" {
  bucket                  = aws_s3_bucket.tier.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_server_side_encryption_configuration" "tier" {
  bucket = aws_s3_bucket.tier.id

  rule {
    bucket_key_enabled = var.kms_key_arn != null # otherwise every GET is also a billed KMS request

    apply_server_side_encryption_by_default {
      sse_algorithm     = var.kms_key_arn == null ? "AES256" : "aws:kms"
      kms_master_key_id = var.kms_key_arn
    }
  }
}

resource "aws_s3_bucket_policy" "tier" {
  bucket = aws_s3_bucket_public_access_block.tier.bucket # S3 rejects concurrent changes to these two settings
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "RequireTls"
      Effect    = "Deny"
      Principal = "*"
      Resource  = [aws_s3_bucket.tier.arn, "${aws_s3_bucket.tier.arn}/*"]
      Action    = "s3:*"
      Condition = { Bool = { "aws:SecureTransport" = "false" } }
    }]
  })
}

resource "aws_s3_bucket_lifecycle_configuration" "tier" {
  bucket = aws_s3_bucket.tier.id

  dynamic "rule" {
    for_each = local.retention_days

    content {
      id     = "expire-${rule.value}d"
      status = "Enabled"

      filter {
        prefix = "${rule.value}d/"
      }

      expiration {
        days = rule.value
      }
    }
  }
}

# Tasks without the bucket could not deliver its records, so their definition waits for this check.
data "aws_s3_objects" "left_over" {
  count = var.s3_tier == "off" ? 1 : 0

  bucket   = aws_s3_bucket.tier.bucket
  max_keys = 2

  lifecycle {
    postcondition {
      condition     = length(setsubtract(self.keys, ["${local.retention_days[0]}d/check"])) == 0 # `delayline check` writes this object
      error_message = "The bucket ${self.bucket} still has objects, and tasks with s3_tier = \"off\" could not deliver their records. Set s3_tier = \"read\" until the bucket's lifecycle rules have deleted them."
    }
  }
}

output "bucket_name" {
  description = "The bucket of the S3 tier, or null if the tier is off."
  value       = var.s3_tier == "off" ? null : aws_s3_bucket.tier.bucket
}

output "bucket_read_policy" {
  description = "The IAM policy that operators need to find and list records in the S3 tier, or null if the tier is off. It exposes record contents."
  value = var.s3_tier == "off" ? null : jsonencode({
    Version = "2012-10-17"
    Statement = concat(
      [
        { Effect = "Allow", Resource = ["${aws_s3_bucket.tier.arn}/*"], Action = ["s3:GetObject"] },
        { Effect = "Allow", Resource = [aws_s3_bucket.tier.arn], Action = ["s3:ListBucket"] },
      ],
      [for key in var.kms_key_arn[*] : { Effect = "Allow", Resource = [key], Action = ["kms:Decrypt"] }],
    )
  })
}
