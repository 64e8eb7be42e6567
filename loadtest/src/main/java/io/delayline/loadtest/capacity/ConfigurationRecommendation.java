package io.delayline.loadtest.capacity;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * A configuration and its cost for a load.
 *
 * @param ttl whether {@code CLEANUP=ttl} is set
 * @param month USD per month, including network and bursts
 */
record ConfigurationRecommendation(AwsBillingChoices setup, boolean ttl, double month) {
  /** A smaller monthly saving is not worth another setting. */
  private static final double MIN_SAVING_USD = 1;

  /** Prices every combination of the settings, and returns the simplest among the cheapest. */
  static ConfigurationRecommendation cheapest(
      SteadyLoad load, double peak, BurstModel given, FleetSize taskSize) {
    List<ConfigurationRecommendation> all = new ArrayList<>();
    for (AwsBillingChoices setup : setups(given.setup())) {
      BurstModel burst =
          new BurstModel(given.burst(), given.size(), given.limits(), setup, given.prices());
      CapacityPlan plan = CapacityPlan.of(load, peak, burst, taskSize);
      // Auto scaling takes minutes, so it cannot follow a burst that exceeds the steady writes.
      if (setup.provisioned() && burst.tableWrites() > plan.tableWrites() - burst.tableWrites()) {
        continue;
      }
      FleetSize fleet = taskSize.withCounts(plan.replicas(), plan.shards());
      for (DesignAlternative design : List.of(DesignAlternative.BUNDLES, DesignAlternative.TTL)) {
        double month = CapacityEstimate.estimateDesign(load, burst, plan, fleet, design).month();
        all.add(new ConfigurationRecommendation(setup, design == DesignAlternative.TTL, month));
      }
    }
    double lowest =
        all.stream().mapToDouble(ConfigurationRecommendation::month).min().orElseThrow();
    return all.stream()
        .filter(each -> each.month < lowest + MIN_SAVING_USD)
        .min(
            Comparator.comparingInt((ConfigurationRecommendation each) -> each.settings().size())
                .thenComparingDouble(ConfigurationRecommendation::month))
        .orElseThrow();
  }

  /** Never moves tasks between private and public subnets. */
  private static List<AwsBillingChoices> setups(AwsBillingChoices given) {
    List<NetworkRoute> routes =
        given.route() == NetworkRoute.PUBLIC
            ? List.of(NetworkRoute.PUBLIC)
            : List.of(NetworkRoute.NAT, NetworkRoute.GATEWAY, NetworkRoute.ENDPOINTS);
    List<AwsBillingChoices> setups = new ArrayList<>();
    for (NetworkRoute route : routes) {
      for (int bytes :
          List.of(
              given.queueMessageBytes(),
              AwsBillingChoices.MIN_MESSAGE_BYTES,
              AwsBillingChoices.MAX_MESSAGE_BYTES)) {
        for (boolean s3 : List.of(false, true)) {
          setups.add(new AwsBillingChoices(s3, false, route, bytes, given.ownZone()));
          setups.add(new AwsBillingChoices(s3, true, route, bytes, given.ownZone()));
        }
      }
    }
    return setups;
  }

  /** The differences from the Terraform module's defaults, each with the option that models it. */
  List<String> settings() {
    List<String> settings = new ArrayList<>();
    if (setup.s3()) {
      settings.add("s3_tier = \"on\" (--s3)");
    }
    if (setup.provisioned()) {
      settings.add("table_provisioned, if the load changes gradually (--provisioned)");
    }
    if (setup.route() == NetworkRoute.GATEWAY) {
      settings.add("gateway_endpoints (--route gateway)");
    }
    if (setup.route() == NetworkRoute.ENDPOINTS) {
      settings.add("gateway_endpoints and sqs_endpoint = true (--route endpoints)");
    }
    if (setup.ownZone()) {
      settings.add("fetch_from_own_zone = true (--own-zone)");
    }
    if (setup.queueMessageBytes() != AwsBillingChoices.DEFAULT.queueMessageBytes()) {
      settings.add(
          "queue_message_bytes = %d (--queue-message-bytes)".formatted(setup.queueMessageBytes()));
    }
    if (ttl) {
      settings.add("DELAYLINE_CLEANUP=ttl");
    }
    return settings;
  }
}
