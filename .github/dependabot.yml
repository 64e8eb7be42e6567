# In a fork, this file has no effect until you enable Dependabot version updates in the repository's settings.
version: 2
updates:
  - package-ecosystem: maven
    directories: [/, /examples/application-test, /examples/spring-boot]
    schedule:
      interval: monthly
    ignore:
      - dependency-name: io.delayline:*
      # The console's paths contain the versions of these two libraries, so update them by hand.
      - dependency-name: org.mvnpm:htm
      - dependency-name: org.webjars.npm:uplot
    groups:
      # The relay replaces private fields of kafka-clients. Before you merge this group, follow the checklist in
      # service/src/main/java/io/delayline/adapter/kafka/internals/package-info.java. The tests' broker has the same version.
      kafka-clients:
        patterns: ["org.apache.kafka:*"]
      java:
        patterns: ["*"]
        exclude-patterns: ["org.apache.kafka:*"]
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories: [/examples/node, /localstack/src/main/resources/dynamodb, /ops, /terraform/tests/iam]
    schedule:
      interval: monthly
    groups:
      npm:
        patterns: ["*"]
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
