# Replace with your Kafka cluster
kafka_bootstrap_servers = "b-1.dev.abcdef.c2.kafka.eu-central-1.amazonaws.com:9098,b-2.dev.abcdef.c2.kafka.eu-central-1.amazonaws.com:9098"
msk_cluster             = { arn = "arn:aws:kafka:eu-central-1:123456789012:cluster/dev/00000000-0000-0000-0000-000000000000-2" }

# Required: the topics that the relay may write to, and that operators may read. To upgrade an installation that had no list,
# start with ["*"], because the waiting messages of a target that is not listed become dead letters.
# targets_allowed = ["orders", "billing.*", "delayline-smoke"]

name                = "delayline-dev"
assign_public_ip    = true # a default VPC has no NAT gateway or VPC endpoints
replication         = 2
cpu                 = 512
memory              = 1024
tasks               = { min = 2, max = 6 }
log_retention_days  = 7
deletion_protection = false
