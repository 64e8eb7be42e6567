# A long list of targets does not fit the relay's inline policies, so it goes into managed policies.

locals {
  # This counts ARNs instead of characters, because the cluster's ARN can be unknown in a plan. A delay topic takes four ARNs.
  has_many_targets = local.msk != null && length(var.targets_allowed) + 4 * length(var.delay_topics) > 30

  inline_targets = local.has_many_targets ? [] : var.targets_allowed

  # IAM changes one policy at a time, so a target that moved to another one would be denied in between. Its name therefore decides
  # which policy has it. A policy must name a resource, so one without targets repeats a permission of the inline policy.
  attached_targets = [for index in range(local.has_many_targets ? local.target_policy_count : 0) : coalescelist(
    sort([for topic in var.targets_allowed : topic if parseint(substr(sha256(topic), 0, 8), 16) % local.target_policy_count == index]),
    [local.dead_letter_topics[0]],
  )]

  # By default, a role can have ten managed policies. An operator's role needs two more than the relay's.
  target_policy_count = 8
  max_targets         = local.target_policy_count * local.topics_per_policy

  target_policies = [for topics in local.attached_targets : jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect   = "Allow"
      Resource = [for topic in topics : "${local.msk.topic}/${topic}"]
      Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:WriteData"]
    }]
  })]
}

resource "aws_iam_policy" "relay_targets" {
  count = length(local.attached_targets)

  name   = "${var.name}-relay-targets-${count.index + 1}"
  policy = local.target_policies[count.index]

  lifecycle {
    precondition {
      condition     = length(local.target_policies[count.index]) <= local.managed_policy_limit
      error_message = "The ARNs of ${length(local.attached_targets[count.index])} targets exceed IAM's limit of ${local.managed_policy_limit} characters for a managed policy. Replace the longest names in targets_allowed with globs, such as orders.*."
    }
  }
}

resource "aws_iam_role_policy_attachment" "relay_targets" {
  count = length(local.attached_targets)

  role       = aws_iam_role.relay.name
  policy_arn = aws_iam_policy.relay_targets[count.index].arn

  lifecycle {
    create_before_destroy = true # when the list becomes short, this detaches the policy only after the inline one is updated
  }
}
