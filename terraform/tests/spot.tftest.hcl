# moto does not store a service's capacity provider strategy, so Fargate Spot is tested with a mock provider.

mock_provider "aws" {
  mock_data "aws_iam_policy_document" {
    defaults = { json = "{}" }
  }
}

run "spot" {
  command = plan

  variables {
    kafka_bootstrap_servers = "kafka:9098"
    targets_allowed         = ["orders"]
    spot                    = true
  }

  assert {
    condition = (one(aws_ecs_service.relay.capacity_provider_strategy).capacity_provider == "FARGATE_SPOT"
    && contains(aws_ecs_cluster_capacity_providers.spot[0].capacity_providers, "FARGATE_SPOT"))
    error_message = "The service must use Fargate Spot, and the cluster must offer it."
  }
  assert {
    condition     = output.start.spot && output.start.cpu == 1024 && output.start.max_tasks == 20 && output.start.peak_tasks == 40
    error_message = "terraform/start must compare the Spot quota with the tasks of a deployment at full scale."
  }
}
