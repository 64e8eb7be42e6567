package io.delayline.testkit;

import io.delayline.local.World;
import io.delayline.local.drill.Site;
import java.time.Instant;
import software.amazon.awssdk.services.dynamodb.model.AttributeValue;

/**
 * Creates a site whose table looks as if replicas with the default times had just stopped. On a new
 * table, the first tick reads 3,600 empty keys, which costs a test about 20 s of CPU time.
 */
public final class PromotedSite {
  private static final int SHARDS = 4;

  /** The frontier of a tick 90 s ago. With a later one, a replica would wait for the next tick. */
  private static final int SECONDS_AHEAD = 900 - 90;

  private PromotedSite() {}

  public static Site in(World world, String name) {
    Site site = Site.in(world, name);
    writeCheckpoint(site);
    return site;
  }

  /** For a site on which no replica has run. */
  public static void writeCheckpoint(Site site) {
    site.inheritDefaults();
    long second = Instant.now().getEpochSecond() + SECONDS_AHEAD;
    for (int shard = 0; shard < SHARDS; shard++) {
      site.rows().cursor(shard, second);
    }
    site.rows().control("frontier", "second", AttributeValue.fromN(String.valueOf(second)));
    site.rows().control("frontier", "shards", AttributeValue.fromN(String.valueOf(SHARDS)));
  }
}
