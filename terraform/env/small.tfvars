# A trial or a light load, with the features of `delayline dev` except history. docs/operator/capacity.md gives its cost.
# To take a trial into production, keep its state and `name`, and copy the other lines from prod.tfvars.

# Replace with your Kafka cluster and network
kafka_bootstrap_servers = "boot-abcdefgh.c2.kafka-serverless.eu-central-1.amazonaws.com:9098"
msk_cluster             = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/small/00000000-0000-0000-0000-000000000000-s2" }
# vpc_id                  = "vpc-…"
# subnet_ids              = ["subnet-…", "subnet-…"]
# kafka_security_group_ids = ["sg-…"]

# Required: the topics that the relay may write to, and that operators may read. To upgrade an installation that had no list,
# start with ["*"], because the waiting messages of a target that is not listed become dead letters.
# targets_allowed = ["orders", "billing.*", "delayline-smoke"]

# Required for alarm notifications
# alarm_topic_arns = ["arn:aws:sns:…"]

# Required if you build the image on an Intel or AMD machine. Tasks then cost 25 % more.
# architecture = "X86_64"

# Up to 70 % off the tasks' price, but AWS can stop them. Choose before the first apply.
# spot = true

name               = "delayline-small"
assign_public_ip   = true # 3.65 USD per task and month; remove it if the subnets have a NAT gateway
cpu                = 512
memory             = 1024
tasks              = { min = 1, max = 4 } # while ECS replaces a single task, records are late but not lost
partitions         = 4                    # for each of the three topics; MSK Serverless charges 1.10 USD per partition and month
monitoring         = "alarms"
log_retention_days = 7
cost_alarm_usd     = 5
burst_queue        = "on" # the default

# Stores long delays and large records in S3 whenever that is cheaper than DynamoDB.
s3_tier = "on"

settings = {
  # The first two repeat a new table's defaults.
  DELAYLINE_CANCEL       = "packed"
  DELAYLINE_ID_INDEX     = "on"
  DELAYLINE_EVENTS_TOPIC = "delay.events"
}
