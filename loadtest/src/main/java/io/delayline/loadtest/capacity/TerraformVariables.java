package io.delayline.loadtest.capacity;

import io.delayline.model.PrintableText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Translates the literal values in a tfvars file of the Terraform module into options. */
final class TerraformVariables {
  /** The relay's own metrics, and the 38 of Container Insights. */
  private static final int ALL_METRICS = 43 + 38;

  private static final int ALARM_ONLY_METRICS = 15;

  /** CloudWatch bills each metric that an alarm reads. The S3 tier adds one. */
  private static final int ALARM_METRICS = 41;

  private static final double MIB_PER_GB = 1024;
  private static final double UNITS_PER_VCPU = 1024;

  /** Also matches strings, because they can contain the characters that start a comment. */
  private static final Pattern COMMENT =
      Pattern.compile("(\"[^\"\\n]*\")|#.*|//.*|(?s:/\\*.*?\\*/)");

  private final String text;

  private TerraformVariables(String text) {
    this.text = COMMENT.matcher(text).replaceAll("$1");
  }

  /** Returns the value of each option that the file or the module's defaults determine. */
  static Map<String, String> optionsOf(Path file) {
    try {
      return new TerraformVariables(Files.readString(file)).options();
    } catch (IOException e) {
      throw new IllegalArgumentException(
          "Cannot read --tfvars %s. Name a file such as terraform/env/prod.tfvars.".formatted(file),
          e);
    }
  }

  private Map<String, String> options() {
    boolean s3 = choice("s3_tier", "off", "read", "on").equals("on");
    boolean alarmsOnly = choice("monitoring", "full", "alarms").equals("alarms");
    Map<String, Object> options = new HashMap<>();
    options.put("--vcpu", number("cpu", 1024) / UNITS_PER_VCPU);
    options.put("--gb", number("memory", 2048) / MIB_PER_GB);
    options.put("--x86", choice("architecture", "ARM64", "X86_64").equals("X86_64"));
    options.put(
        "--min-tasks", find("^\\s*tasks\\s*=\\s*\\{[^}]*\\bmin\"?\\s*[=:]\\s*(\\d+)").orElse("2"));
    options.put("--s3", s3);
    options.put("--burst-queue", choice("burst_queue", "on", "drain", "off").equals("on"));
    options.put("--provisioned", isObject("table_provisioned"));
    options.put("--route", route());
    options.put("--own-zone", isTrue("fetch_from_own_zone"));
    options.put("--metrics", alarmsOnly ? ALARM_ONLY_METRICS : ALL_METRICS);
    options.put("--alarms", ALARM_METRICS + (s3 ? 1 : 0));
    options.put("--dashboards", alarmsOnly ? 0 : 1);
    value("queue_message_bytes").ifPresent(bytes -> options.put("--queue-message-bytes", bytes));
    value("DELAYLINE_BUNDLE_BYTES").ifPresent(bytes -> options.put("--bundle-bytes", bytes));
    Map<String, String> texts = new HashMap<>();
    options.forEach((name, value) -> texts.put(name, value.toString()));
    return texts;
  }

  private NetworkRoute route() {
    if (isTrue("assign_public_ip")) {
      return NetworkRoute.PUBLIC;
    }
    // A file that creates only the SQS endpoint presumably has gateway endpoints in its VPC.
    if (isTrue("sqs_endpoint")) {
      return NetworkRoute.ENDPOINTS;
    }
    return isObject("gateway_endpoints") ? NetworkRoute.GATEWAY : NetworkRoute.NAT;
  }

  private int number(String variable, int byDefault) {
    String value = value(variable).orElse(String.valueOf(byDefault));
    if (!value.matches("\\d{1,9}")) {
      throw new IllegalArgumentException(
          "%s in --tfvars is '%s'. Write it as a whole number.".formatted(variable, value));
    }
    return Integer.parseInt(value);
  }

  /**
   * @param allowed the values that the module accepts, with its default first
   */
  private String choice(String variable, String... allowed) {
    String value = value(variable).filter(text -> !text.equals("null")).orElse(allowed[0]);
    if (!List.of(allowed).contains(value)) {
      throw new IllegalArgumentException(
          "%s in --tfvars is %s. Write %s."
              .formatted(variable, PrintableText.quoted(value), String.join(" or ", allowed)));
    }
    return value;
  }

  private boolean isTrue(String variable) {
    return choice(variable, "false", "true").equals("true");
  }

  private boolean isObject(String variable) {
    return value(variable).filter("{"::equals).isPresent();
  }

  /** The value without quotes, or the opening brace of an object. */
  private Optional<String> value(String variable) {
    return find("^\\s*\"?" + variable + "\"?\\s*=\\s*\"?(\\{|[^\"\\s]+)");
  }

  private Optional<String> find(String regex) {
    return Pattern.compile(regex, Pattern.MULTILINE)
        .matcher(text)
        .results()
        .findFirst()
        .map(match -> match.group(1));
  }
}
