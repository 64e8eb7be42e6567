package io.delayline.adapter.kafka.consumer;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.delayline.model.TargetRules;
import io.delayline.relay.intake.RequestProgress;
import io.delayline.relay.intake.RequestProgress.Applied;
import io.delayline.relay.intake.SettledRanges;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@link RequestProgress} in the metadata of an offset commit. It follows the ranges of {@link
 * ReadAheadMetadata} in the same field, and uses only characters of base64url. The reader of the
 * ranges decodes the whole field, and ignores what follows their zlib stream.
 */
final class RequestProgressMetadata {
  private static final Pattern FIELD =
      Pattern.compile(
          "(?:-targets-v(?<version>[12])-(?<targets>[\\w-]*?))?(?:-table-v1-(?<table>\\d{1,18}))?"
              + "-requests-v1-(?<applied>\\d{1,18})-(?<due>\\d{1,18})-(?<busy>\\d{1,18})_?$");

  private static final Pattern TARGET = Pattern.compile("([^,]+),(\\d{1,18}),(\\d{1,18})");

  private RequestProgressMetadata() {}

  /** Empty for any other field, including later versions. */
  static Optional<RequestProgress> parse(String field) {
    Matcher parts = FIELD.matcher(field);
    return parts.find()
        ? Optional.of(
            new RequestProgress(
                Long.parseLong(parts.group("applied")),
                Long.parseLong(parts.group("due")),
                Long.parseLong(parts.group("busy")),
                parts.group("targets") == null
                    ? Map.of()
                    : parseTargets(parts.group("targets"), parts.group("version").equals("2")),
                parts.group("table") == null ? 0 : Long.parseLong(parts.group("table"))))
        : Optional.empty();
  }

  /** Returns no targets for text that is not valid, so that all wait for the slowest. */
  private static Map<String, Applied> parseTargets(String encoded, boolean hasPrefixes) {
    Map<String, Applied> targets = new HashMap<>();
    try {
      for (String text :
          new String(Base64.getUrlDecoder().decode(encoded), US_ASCII).split(" ", -1)) {
        Matcher entry = TARGET.matcher(text);
        if (!entry.matches() || !isTarget(entry.group(1), hasPrefixes)) {
          return Map.of();
        }
        targets.put(
            entry.group(1),
            new Applied(Long.parseLong(entry.group(2)), Long.parseLong(entry.group(3))));
      }
    } catch (IllegalArgumentException e) {
      return Map.of();
    }
    return targets;
  }

  private static boolean isTarget(String name, boolean mayBePrefix) {
    return name.equals(RequestProgress.OTHER_TARGETS)
        || TargetRules.isLegalName(mayBePrefix ? name.replaceFirst("\\*$", "_") : name);
  }

  /** The targets go before the last ranges, whose loss causes only duplicates. */
  static String format(SettledRanges settled, RequestProgress progress) {
    String additions =
        (progress.targets().isEmpty() ? "" : formatTargets(progress.targets()))
            + (progress.tableReadAt() == 0 ? "" : "-table-v1-" + progress.tableReadAt());
    SettledRanges ranges = additions.isEmpty() ? settled : settled.fittedBeside(additions.length());
    String field =
        (ranges.end() > 0 ? ranges.encode() : "")
            + additions
            + "-requests-v1-"
            + progress.appliedBelow()
            + "-"
            + progress.earliestDue()
            + "-"
            + progress.busyAt();
    return field.length() % 4 == 1 ? field + "_" : field; // Base64 never has that length.
  }

  /** Version 2 has prefixes. A release that ignores it lets all targets wait for the slowest. */
  private static String formatTargets(Map<String, Applied> targets) {
    String text =
        targets.entrySet().stream()
            .map(each ->
                each.getKey() + "," + each.getValue().below() + "," + each.getValue().earliestDue())
            .collect(Collectors.joining(" "));
    boolean hasPrefixes =
        targets.keySet().stream()
            .anyMatch(name ->
                RequestProgress.isPrefix(name) && !name.equals(RequestProgress.OTHER_TARGETS));
    return (hasPrefixes ? "-targets-v2-" : "-targets-v1-")
        + Base64.getUrlEncoder().withoutPadding().encodeToString(text.getBytes(US_ASCII));
  }
}
