version: 0.2

phases:
  build:
    commands:
      - grep -rlIZ '^#!/' . | xargs -0 chmod +x # the source zip may drop file modes
      # This build has no Docker engine, which the checks localstack and image need. plan.yml tests the Terraform module.
      - .ci/run verify shellcheck
