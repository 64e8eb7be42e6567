# Deployment pipeline: test, build the image, plan, manual approval, apply.
# Apply this folder after the first deployment, and again after each upgrade, because a release can need new permissions.
# An approver effectively holds the role <name>-build-apply, which can grant permissions to the relay's roles and change any alarm.

data "aws_caller_identity" "current" {}
data "aws_partition" "current" {}
data "aws_region" "current" {}

locals {
  account   = data.aws_caller_identity.current.account_id
  partition = data.aws_partition.current.partition
  region    = try(lookup(data.aws_region.current, "region"), lookup(data.aws_region.current, "name")) # as in ../main.tf

  state_key = "${var.name}.tfstate"

  # Images are built on their target architecture.
  machine = {
    ARM64  = { type = "ARM_CONTAINER", image = "aws/codebuild/amazonlinux-aarch64-standard:3.0" }
    X86_64 = { type = "LINUX_CONTAINER", image = "aws/codebuild/amazonlinux-x86_64-standard:5.0" }
  }[var.architecture]

  # Four CodeBuild projects, each with its own role and build/<name>.yml
  builds = {
    test  = { image = "public.ecr.aws/docker/library/debian:13", compute = "BUILD_GENERAL1_LARGE", docker = false }
    image = { image = local.machine.image, compute = "BUILD_GENERAL1_LARGE", docker = true }
    plan  = { image = local.machine.image, compute = "BUILD_GENERAL1_SMALL", docker = false }
    apply = { image = local.machine.image, compute = "BUILD_GENERAL1_SMALL", docker = false }
  }
  tag = jsonencode([{ name = "IMAGE_TAG", value = "#{Source.CommitId}", type = "PLAINTEXT" }])
}

resource "aws_s3_bucket" "artifacts" {
  bucket_prefix = "${var.name}-pipeline-"
  force_destroy = true # artifacts can be rebuilt
}

resource "aws_s3_bucket_public_access_block" "artifacts" {
  bucket                  = aws_s3_bucket.artifacts.id
  block_public_acls       = true
  block_public_policy     = true
  ignore_public_acls      = true
  restrict_public_buckets = true
}

resource "aws_s3_bucket_lifecycle_configuration" "artifacts" {
  bucket = aws_s3_bucket.artifacts.id

  rule {
    id     = "expire"
    status = "Enabled"
    filter {}

    expiration {
      days = 30
    }
  }
}

resource "aws_cloudwatch_log_group" "builds" {
  name              = "/delayline/${var.name}-pipeline"
  retention_in_days = 30
}

resource "aws_codebuild_project" "build" {
  for_each = local.builds

  name          = "${var.name}-${each.key}"
  service_role  = aws_iam_role.build[each.key].arn
  build_timeout = 60

  source {
    type      = "CODEPIPELINE"
    buildspec = "terraform/pipeline/build/${each.key}.yml"
  }

  artifacts {
    type = "CODEPIPELINE"
  }

  environment {
    type            = local.machine.type
    compute_type    = each.value.compute
    image           = each.value.image
    privileged_mode = each.value.docker

    dynamic "environment_variable" {
      for_each = {
        REPOSITORY   = "${local.account}.dkr.ecr.${local.region}.amazonaws.com/${var.name}"
        STATE_BUCKET = var.state_bucket
        STATE_KEY    = local.state_key
        VAR_FILE     = var.var_file
        ARCHITECTURE = var.architecture

        MANAGE_S3_TIER           = var.manage_s3_tier
        MANAGE_GATEWAY_ENDPOINTS = var.manage_gateway_endpoints
      }
      content {
        name  = environment_variable.key
        value = environment_variable.value
      }
    }
  }

  logs_config {
    cloudwatch_logs {
      group_name  = aws_cloudwatch_log_group.builds.name
      stream_name = each.key
    }
  }
}

resource "aws_codepipeline" "this" {
  name           = var.name
  role_arn       = aws_iam_role.pipeline.arn
  pipeline_type  = "V2"
  execution_mode = "QUEUED" # prevents applying an older plan over a newer one

  artifact_store {
    location = aws_s3_bucket.artifacts.bucket
    type     = "S3"
  }

  trigger {
    provider_type = "CodeStarSourceConnection"

    git_configuration {
      source_action_name = "Source"

      push {
        branches {
          includes = [var.branch]
        }
      }
    }
  }

  stage {
    name = "Source"

    action {
      name             = "Source"
      namespace        = "Source"
      category         = "Source"
      owner            = "AWS"
      provider         = "CodeStarSourceConnection"
      version          = "1"
      output_artifacts = ["source"]
      configuration = {
        ConnectionArn    = var.connection_arn
        FullRepositoryId = var.repository
        BranchName       = var.branch
        DetectChanges    = "false" # handled by the trigger above
      }
    }
  }

  stage {
    name = "Test"

    # A wrong state, name or permission fails here, and not only after the tests. Nothing applies this plan.
    action {
      name            = "TrialPlan"
      category        = "Test"
      owner           = "AWS"
      provider        = "CodeBuild"
      version         = "1"
      run_order       = 1
      input_artifacts = ["source"]
      configuration   = { ProjectName = aws_codebuild_project.build["plan"].name, EnvironmentVariables = local.tag }
    }

    action {
      name            = "Test"
      category        = "Test"
      owner           = "AWS"
      provider        = "CodeBuild"
      version         = "1"
      run_order       = 2
      input_artifacts = ["source"]
      configuration   = { ProjectName = aws_codebuild_project.build["test"].name }
    }
  }

  stage {
    name = "Image"

    action {
      name            = "Image"
      category        = "Build"
      owner           = "AWS"
      provider        = "CodeBuild"
      version         = "1"
      input_artifacts = ["source"]
      configuration   = { ProjectName = aws_codebuild_project.build["image"].name, EnvironmentVariables = local.tag }
    }
  }

  # A stage runs one commit at a time, so a single stage keeps the state unchanged between plan and apply.
  stage {
    name = "Deploy"

    action {
      name             = "Plan"
      category         = "Build"
      owner            = "AWS"
      provider         = "CodeBuild"
      version          = "1"
      run_order        = 1
      input_artifacts  = ["source"]
      output_artifacts = ["plan"]
      configuration    = { ProjectName = aws_codebuild_project.build["plan"].name, EnvironmentVariables = local.tag }
    }

    action {
      name      = "Approve"
      category  = "Approval"
      owner     = "AWS"
      provider  = "Manual"
      version   = "1"
      run_order = 2
      configuration = merge(
        { CustomData = "The plan of #{Source.CommitId} is in the log of the action before." },
        var.approval_topic_arn == null ? {} : { NotificationArn = var.approval_topic_arn },
      )
    }

    action {
      name            = "Apply"
      category        = "Build"
      owner           = "AWS"
      provider        = "CodeBuild"
      version         = "1"
      run_order       = 3
      input_artifacts = ["plan"]
      configuration   = { ProjectName = aws_codebuild_project.build["apply"].name }
    }
  }
}
