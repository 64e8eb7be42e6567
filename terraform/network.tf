data "aws_vpc" "this" {
  id      = var.vpc_id
  default = var.vpc_id == null ? true : null
}

data "aws_subnets" "all" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.this.id]
  }
}

# ECS may place a task in any of its subnets, including one whose zone cannot run it. No API lists those zones. The ECS Developer Guide
# does, under "Supported Regions for Amazon ECS on AWS Fargate" and in its considerations for 64-bit ARM workloads.
data "aws_availability_zones" "fargate" {
  exclude_zone_ids = concat(["apne1-az3", "usw1-az2"], var.architecture == "ARM64" ? ["use1-az3"] : [])
}

data "aws_subnets" "fargate" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.this.id]
  }

  filter {
    name   = "availability-zone"
    values = data.aws_availability_zones.fargate.names
  }
}

locals {
  given_subnet_ids       = length(var.subnet_ids) > 0 ? var.subnet_ids : data.aws_subnets.all.ids
  unsupported_subnet_ids = setsubtract(data.aws_subnets.all.ids, data.aws_subnets.fargate.ids)
  subnet_ids             = setsubtract(local.given_subnet_ids, local.unsupported_subnet_ids)
}

# Uses count, because the IDs of new subnets are unknown during the plan.
data "aws_subnet" "relay" {
  count = var.fetch_from_own_zone ? length(local.given_subnet_ids) : 0

  id = local.given_subnet_ids[count.index]
}

locals {
  # A task finds its zone by its own address.
  rack_settings = !var.fetch_from_own_zone ? {} : {
    DELAYLINE_CONSUMER_CLIENT_RACK = join(",", sort([
      for subnet in data.aws_subnet.relay : "${subnet.cidr_block}=${subnet.availability_zone_id}" if can(cidrnetmask(subnet.cidr_block))
    ]))
  }
}

resource "aws_security_group" "relay" {
  name        = "${var.name}-relay"
  description = "The relay: reaches out, and is reached for its metrics only"
  vpc_id      = data.aws_vpc.this.id
}

# Egress to the AWS APIs and to Kafka, whose port depends on the authentication method
resource "aws_vpc_security_group_egress_rule" "anywhere" {
  security_group_id = aws_security_group.relay.id
  description       = "Kafka and the APIs of AWS"
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}

resource "aws_vpc_security_group_ingress_rule" "metrics" {
  count = length(var.metrics_security_group_ids)

  security_group_id            = aws_security_group.relay.id
  description                  = "Metrics, health and status, which have no messages in them"
  ip_protocol                  = "tcp"
  from_port                    = 8080
  to_port                      = 8080
  referenced_security_group_id = var.metrics_security_group_ids[count.index]
}

resource "aws_vpc_security_group_ingress_rule" "kafka" {
  count = length(var.kafka_security_group_ids)

  security_group_id            = var.kafka_security_group_ids[count.index]
  description                  = "${var.name}: the relay"
  ip_protocol                  = "tcp"
  from_port                    = 9092
  to_port                      = 9098
  referenced_security_group_id = aws_security_group.relay.id
}
