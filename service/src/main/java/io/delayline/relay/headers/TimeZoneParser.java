package io.delayline.relay.headers;

import static java.util.stream.Collectors.toUnmodifiableMap;

import io.delayline.model.RejectReason;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Resolves the zone part of a printed time to its offset from UTC. */
final class TimeZoneParser {
  /**
   * Abbreviations that have one current offset in the IANA time zone database. CST, CDT, PST and
   * IST have several, and Java also prints BST and AST for Bangladesh and Arabia.
   */
  private static final Map<String, ZoneOffset> ABBREVIATIONS =
      Stream.of(
              """
              Z=Z UT=Z UTC=Z GMT=Z WET=Z WEST=+01 CET=+01 CEST=+02 EET=+02 EEST=+03 MSK=+03
              WAT=+01 CAT=+02 SAST=+02 EAT=+03 PKT=+05 WIB=+07 HKT=+08 JST=+09 KST=+09
              AWST=+08 ACST=+0930 ACDT=+1030 AEST=+10 AEDT=+11 NZST=+12 NZDT=+13
              EDT=-04 EST=-05 MDT=-06 MST=-07 PDT=-07 AKDT=-08 AKST=-09 HST=-10
              """
                  .split("\\s+"))
          .map(entry -> entry.split("=", 2))
          .collect(toUnmodifiableMap(entry -> entry[0], entry -> ZoneOffset.of(entry[1])));

  /** A comment (RFC 2822, JavaScript), Go's monotonic clock, or an elective tag of RFC 9557. */
  private static final Pattern ANNOTATION =
      Pattern.compile(" \\(.*\\)$| m=[+-][\\d.]+$|\\[[a-z_][\\w-]*=[\\w-]+]");

  /** GMT+1 is not an offset here, because POSIX and Java give its sign opposite meanings. */
  private static final Pattern OFFSET =
      Pattern.compile(
          "(?:(?:GMT|UTC|[A-Z]{3,5} )(?=[+-]\\d\\d:?\\d\\d))?" // GMT+0100, CET +01:00 (Rails)
              + "(?<offset>[Zz]|[+-]\\d\\d(?::?\\d\\d){0,2})"
              + "(?: [A-Z][A-Za-z]{2}[\\w/+:-]*| [+-]\\d{2,4})?" // +0100 CET, +0400 +04 (Go)
              + "(?:\\[!?(?<region>[^]]+)])?"); // +01:00[Europe/Berlin] (RFC 9557)

  private static final Pattern REGION = Pattern.compile("(?:\\[!?)?(UTC|\\w+/[\\w/+-]+)]?");

  private TimeZoneParser() {}

  /** The detail of a rejection is a clause such as "has no time zone". */
  static ParseResult<ZoneOffset> offsetAt(LocalDateTime local, String text) {
    String zone = ANNOTATION.matcher(text).replaceAll("");
    ZoneOffset abbreviated = ABBREVIATIONS.get(zone.toUpperCase(Locale.ROOT));
    if (abbreviated != null) {
      return new ParseResult.Valid<>(abbreviated);
    }
    try {
      Matcher offset = OFFSET.matcher(zone);
      if (offset.matches()) {
        return explicitOffset(local, offset);
      }
      Matcher region = REGION.matcher(zone);
      if (region.matches()) {
        List<ZoneOffset> offsets = validOffsets(local, region.group(1));
        return offsets.size() == 1
            ? new ParseResult.Valid<>(offsets.getFirst())
            : invalid("is ambiguous: a clock change skips or repeats that time");
      }
    } catch (DateTimeException e) {
      return invalid("has an invalid offset or an unknown time zone");
    }
    return invalid(zone.isEmpty() ? "has no time zone" : "has an ambiguous or unknown time zone");
  }

  private static ParseResult<ZoneOffset> explicitOffset(LocalDateTime local, Matcher parts) {
    String id = parts.group("offset").toUpperCase(Locale.ROOT);
    ZoneOffset offset = ZoneOffset.of(id);
    String region = parts.group("region");
    // In RFC 9557, Z and -00:00 say nothing about the local offset, so they fit any region.
    boolean fitsAnyRegion = id.equals("Z") || id.equals("-00:00");
    return region == null || validOffsets(local, region).contains(offset) || fitsAnyRegion
        ? new ParseResult.Valid<>(offset)
        : invalid("has an offset that contradicts its time zone");
  }

  private static List<ZoneOffset> validOffsets(LocalDateTime local, String region) {
    return ZoneId.of(region).getRules().getValidOffsets(local);
  }

  private static ParseResult<ZoneOffset> invalid(String clause) {
    return ParseResult.invalid(RejectReason.BAD_TIME, clause);
  }
}
