variable "name" {
  description = "The `name` of the deployment, as in `var_file`. Also prefixes the pipeline's resources and IAM roles, so it must be unique in the account."
  type        = string
  default     = "delayline"

  validation {
    condition     = can(regex("^[a-z][a-z0-9]*(-[a-z0-9]+)*$", var.name)) && length(var.name) >= 3 && length(var.name) <= 27 && !startswith(var.name, "sg-")
    error_message = "name must have 3 to 27 characters (a-z, 0-9, single inner hyphens), start with a letter and not start with sg-."
  }
}

variable "connection_arn" {
  description = "CodeConnections connection to the Git host. Create and authorize it in the console under Developer Tools, Settings, Connections."
  type        = string

  validation {
    condition     = can(regex("^arn:[^:]+:(codestar-connections|codeconnections):[^:]+:\\d{12}:connection/.+", var.connection_arn))
    error_message = "The connection ARN must have the form arn:aws:codeconnections:REGION:ACCOUNT:connection/ID."
  }
}

variable "repository" {
  description = "The source repository, as OWNER/NAME."
  type        = string

  validation {
    condition     = can(regex("^[^/\\s]+/[^\\s]+$", var.repository))
    error_message = "The repository must have the form OWNER/NAME."
  }
}

variable "branch" {
  description = "The branch that is deployed whenever it changes."
  type        = string
  default     = "main"
}

variable "var_file" {
  description = "The tfvars file to apply, relative to `terraform/`."
  type        = string
  default     = "env/prod.tfvars"
}

variable "architecture" {
  description = "CPU architecture of images and tasks: ARM64 or X86_64. Overrides `architecture` in `var_file`."
  type        = string
  default     = "ARM64"

  validation {
    condition     = contains(["ARM64", "X86_64"], var.architecture)
    error_message = "architecture must be ARM64 or X86_64."
  }
}

variable "state_bucket" {
  description = "The S3 bucket that keeps Terraform's state, under the key `<name>.tfstate`. Its versioning should be on."
  type        = string
}

variable "approval_topic_arn" {
  description = "SNS topic notified when a plan awaits approval."
  type        = string
  default     = null
}

variable "manage_s3_tier" {
  description = "Lets the pipeline create, change and delete the bucket of the S3 tier. Without it, a plan that would do so fails with the cause."
  type        = bool
  default     = false
}

variable "manage_gateway_endpoints" {
  description = "Lets the pipeline manage the account's VPC endpoints. Without it, a plan that changes `gateway_endpoints` or `sqs_endpoint` fails with the cause."
  type        = bool
  default     = false
}
