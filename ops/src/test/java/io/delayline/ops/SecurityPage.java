package io.delayline.ops;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** The ACLs and the example settings of docs/operator/security.md. */
record SecurityPage(String text) {
  /** One operation of a row in the table of ACLs. */
  record Grant(String principal, String resource, AclOperation operation) {}

  static SecurityPage read() {
    try {
      return new SecurityPage(
          Files.readString(BashRunner.root().resolve("docs/operator/security.md")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<Grant> grants() {
    return section("Kafka ACLs")
        .find("(?m)^\\| ([^|]+) \\| ([^|]+) \\| (`[^|]+`) \\|$")
        .flatMap(row ->
            Stream.of(row.group(3).replace("`", "").split(", "))
                .map(name ->
                    new Grant(
                        row.group(1),
                        row.group(2),
                        AclOperation.fromString(name.replaceAll("\\B(?=[A-Z])", "_")))))
        .toList();
  }

  /** The settings of the first example and of the Terraform example, without the secret. */
  Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    find("(?m)^ *(DELAYLINE_\\w+) *= *['\"]?([^'\"\\n]+)['\"]?$")
        .filter(line -> !line.group(2).startsWith("arn:"))
        .forEach(line -> settings.put(line.group(1), line.group(2)));
    return settings;
  }

  /** The login that the relay reads from Parameter Store. */
  String relayLogin(String user, String password) {
    return login("--value '(.+)'", user, password);
  }

  /** The login that a person exports. */
  String personalLogin(String user, String password) {
    return login("export DELAYLINE_KAFKA_SASL_JAAS_CONFIG='(.+)'", user, password);
  }

  private String login(String regex, String user, String password) {
    return find(regex)
        .findFirst()
        .orElseThrow()
        .group(1)
        .replaceFirst("[A-Z]+_KEY", user)
        .replaceFirst("[A-Z]+_SECRET", password);
  }

  private SecurityPage section(String heading) {
    return new SecurityPage(
        find("(?ms)^## " + heading + "$(.*?)^## ").findFirst().orElseThrow().group(1));
  }

  private Stream<MatchResult> find(String regex) {
    return Pattern.compile(regex).matcher(text).results();
  }
}
