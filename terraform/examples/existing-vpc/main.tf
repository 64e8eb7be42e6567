# Uses Delayline as a module with an existing VPC and MSK cluster.

terraform {
  required_version = ">= 1.10"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.100, < 7.0"
    }
  }
}

provider "aws" {
  region = "eu-central-1"

  default_tags {
    tags = { team = "platform" }
  }
}

data "aws_vpc" "platform" {
  tags = { Name = "platform" }
}

data "aws_subnets" "private" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.platform.id]
  }

  tags = { tier = "private" }
}

data "aws_msk_cluster" "events" {
  cluster_name = "events"
}

module "delayline" {
  source = "../.." # in your repository: git::https://…/delayline.git//terraform?ref=…

  name                     = "delayline"
  kafka_bootstrap_servers  = data.aws_msk_cluster.events.bootstrap_brokers_sasl_iam
  msk_cluster              = { arn = data.aws_msk_cluster.events.arn }
  kafka_security_group_ids = tolist(data.aws_msk_cluster.events.broker_node_group_info[0].security_groups)
  vpc_id                   = data.aws_vpc.platform.id
  subnet_ids               = data.aws_subnets.private.ids
  targets_allowed          = ["orders", "billing-*", "delayline-smoke"]
  image_tag                = var.image_tag
}

variable "image_tag" {
  description = "Tag of the relay image. If unset, the repository is created but no task can run."
  type        = string
  default     = null
}

output "start" {
  description = "Input for terraform/start: terraform output -json start | …/terraform/start -"
  value       = module.delayline.start
}
