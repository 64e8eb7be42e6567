# In a fork, enable workflows on the Actions tab first.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    # The checks install their own tools, for which they must be root on Debian. Debian 13 has JDK 25 and Node.js 20.
    container:
      image: debian:13
      options: --init --shm-size 1g # --init reaps the processes that the tests kill
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git and the tools that the image lacks
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates curl git procps python3 unzip
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the upgrade checks build earlier releases
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
          generate-run-shell: false
      - uses: actions/cache@v5
        with:
          path: /root/.m2/repository
          key: maven-${{ hashFiles('pom.xml', '*/pom.xml') }}
          restore-keys: maven-
      # GitHub sets CI=true, with which a skipped linter or Terraform check fails.
      - run: .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            */target/*-reports/
            */target/**/*.log
          retention-days: 7
