package io.delayline.ops.cli;

import io.delayline.model.HeaderNames;
import io.delayline.ops.action.resend.HeaderOverrides;
import io.delayline.ops.base.NewDueTime;
import io.delayline.ops.base.TimeArguments;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Option;

/** The options with which a resend changes headers. */
final class HeaderOverrideOptions {
  @Option(
      names = "--set",
      paramLabel = "HEADER=VALUE",
      description =
          "Override a delay-* header, such as delay-topic, on every record. A time header replaces"
              + " the existing one, and delay-for counts from now. Another target removes"
              + " delay-partition.")
  private Map<String, String> set = new LinkedHashMap<>();

  @Option(
      names = "--unset",
      paramLabel = "HEADER",
      split = ",",
      description = "Remove a header from every record.")
  private Set<String> unset = new LinkedHashSet<>();

  @Option(
      names = "--deliver-now",
      description =
          "Accept a --set delay-until that is over a minute past, and so deliver at once.")
  private boolean deliverNow;

  HeaderOverrides toOverrides() {
    Optional.ofNullable(set.get(HeaderNames.UNTIL))
        .map(String::strip)
        .flatMap(TimeArguments::requireOneMeaning)
        .ifPresent(
            time -> new NewDueTime(time, Instant.now()).confirmed(deliverNow, "add --deliver-now"));
    return new HeaderOverrides(set, unset);
  }
}
