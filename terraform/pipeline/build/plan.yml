version: 0.2

phases:
  install:
    commands:
      - bash terraform/pipeline/build/install-terraform
      - dnf install -y jq
  build:
    commands:
      - cd terraform
      - export TF_DATA_DIR=/tmp/terraform # keeps the provider out of the output artifact
      - terraform init -input=false -backend-config=bucket="$STATE_BUCKET" -backend-config=key="$STATE_KEY"
      - bash pipeline/build/plan
      - terraform test

artifacts:
  files:
    - terraform/**/*
    - terraform/.terraform.lock.hcl
