terraform {
  required_version = ">= 1.10"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.100, < 7.0"
    }
    terraform = {
      source = "terraform.io/builtin/terraform"
    }
  }
}
