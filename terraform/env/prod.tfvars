# A new production installation with the features of `delayline dev`, except history. Prices are those of us-east-1.

# Replace with your Kafka cluster and network
kafka_bootstrap_servers = "b-1.prod.abcdef.c2.kafka.eu-central-1.amazonaws.com:9098,b-2.prod.abcdef.c2.kafka.eu-central-1.amazonaws.com:9098,b-3.prod.abcdef.c2.kafka.eu-central-1.amazonaws.com:9098"
msk_cluster             = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/prod/00000000-0000-0000-0000-000000000000-3" }
# vpc_id                  = "vpc-…"
# subnet_ids              = ["subnet-…", "subnet-…", "subnet-…"]
# kafka_security_group_ids = ["sg-…"]

# Required: the topics that the relay may write to, and that operators may read. To upgrade an installation that had no list,
# start with ["*"], because the waiting messages of a target that is not listed become dead letters.
# targets_allowed = ["orders", "billing.*", "delayline-smoke"]

# Required for alarm notifications
# alarm_topic_arns = ["arn:aws:sns:…"]

# Required if you build the image on an Intel or AMD machine. Tasks then cost 25 % more.
# architecture = "X86_64"

name               = "delayline"
replication        = 3
cpu                = 1024
memory             = 2048
tasks              = { min = 2, max = 20 } # 29 USD per task and month; needs a Fargate quota of 40 vCPUs, and a new account has 6
log_retention_days = 90

settings = {
  # Cancel and reschedule: up to 1.50 USD per million cancelled messages, and about 4 USD per task and month while messages have ids.
  # This line and DELAYLINE_ID_INDEX repeat a new table's defaults.
  DELAYLINE_CANCEL = "packed"

  # Find and cancel by id alone: 0.75 USD per million messages with a delay-id, and more CPU. A list of targets limits the index to them.
  # Leave out the targets that you cancel by due time: see docs/operator/capacity.md.
  DELAYLINE_ID_INDEX = "on"

  # Saves SQS requests under load. With records of 1 KB, one SQS message then holds all that the S3 tier promotes together for a second.
  DELAYLINE_BUNDLE_BYTES = "81920"

  # The results of cancels: no AWS requests, but a Kafka topic with 8 partitions
  DELAYLINE_EVENTS_TOPIC = "delay.events"
}

# Keeps other records on time during a burst: 1 USD per task and month. This is the default.
burst_queue = "on"

# Stores long delays and large records in S3: 0.023 USD per GB and month. Under load, requests cost 0.05 instead of 2.57 USD per million records.
s3_tier = "on"

# Takes S3 and DynamoDB traffic off the NAT gateway: free. Creating an endpoint resets the open connections to that service
# from every subnet that shares a route table with the relay. Remove a service for which they already have an endpoint.
gateway_endpoints = { services = ["dynamodb", "s3"] }

# Takes the relay's SQS traffic off the NAT gateway: 22 USD a month, and 0.01 instead of 0.045 USD per GB.
# The endpoint has no private DNS. If the apply fails on it, or tasks cannot reach SQS, set sqs_endpoint = false.
sqs_endpoint = true

# Reads the delay topic from a broker in the task's own zone: saves 0.02 USD per GB. It takes effect once the cluster's configuration
# has replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector.
fetch_from_own_zone = true

# With AWS provider 6.8 or later: records count as large from 400 KB instead of 196 KB, which costs less
# queue_message_bytes = 1048576
