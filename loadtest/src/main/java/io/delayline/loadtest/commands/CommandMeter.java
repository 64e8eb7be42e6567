package io.delayline.loadtest.commands;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.delayline.local.BrokerOptions;
import io.delayline.local.BrokerProperties;
import io.delayline.local.Ports;
import io.delayline.local.drill.AwsBatchRequest;
import io.delayline.local.drill.AwsProxy;
import io.delayline.local.drill.AwsReplies;
import io.delayline.local.drill.Fault;
import io.delayline.local.drill.Site;
import io.delayline.testkit.TcpProxy;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Counts what a command reads. It gives the command its own listener of the broker and its own
 * endpoint of the table, so that the replicas' traffic does not count.
 */
final class CommandMeter implements AutoCloseable {
  /** The table's maximum, as the commands see it. A scan may use half of it. */
  static final int MAX_READ_UNITS = 600;

  private static final Set<String> READS =
      Set.of("GetItem", "BatchGetItem", "Query", "Scan", "ExecuteStatement");

  /**
   * What one run of a command has cost.
   *
   * @param scanRate the read units a second between the first and the last page of a scan, or 0
   */
  record Cost(long kafkaBytes, long connections, long calls, double readUnits, double scanRate) {}

  private record ScanPage(long nanos, double units) {}

  private final int listenerPort = Ports.free();
  private final TcpProxy kafka = TcpProxy.forPort(listenerPort);
  private final List<ScanPage> pages = new ArrayList<>();
  private long calls;
  private double readUnits;

  /** Returns the options of a broker that also has the commands' listener. */
  BrokerOptions broker() {
    int port = Ports.free();
    int controller = Ports.free();
    String host = Ports.HOST;
    String listeners = "PLAINTEXT://%1$s:%2$d,METERED://%1$s:%3$d";
    return new BrokerOptions(
        port,
        0,
        Map.of(
            "listeners",
            (listeners + ",CONTROLLER://%1$s:%4$d").formatted(host, port, listenerPort, controller),
            "advertised.listeners",
            listeners.formatted(host, port, kafka.port()),
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,METERED:PLAINTEXT,CONTROLLER:PLAINTEXT",
            "controller.quorum.voters",
            "%d@%s:%d".formatted(BrokerProperties.NODE_ID, host, controller)));
  }

  /** Runs a command with the variables that it is given, which replace those of the site. */
  Cost measure(Site site, java.util.function.Consumer<Map<String, String>> command) {
    try (AwsProxy table = site.dynamoProxy().withExactResponses()) {
      table.fault(this::answer);
      Map<String, String> variables = site.environment();
      variables.putAll(table.environment());
      variables.put("DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", Ports.HOST + ":" + kafka.port());
      long bytes = kafka.responseBytes();
      long connections = kafka.connections();
      command.accept(variables);
      return takeCost(kafka.responseBytes() - bytes, kafka.connections() - connections);
    }
  }

  private synchronized Cost takeCost(long bytes, long connections) {
    double scanned = pages.stream().skip(1).mapToDouble(ScanPage::units).sum();
    double scanRate =
        scanned == 0 ? 0 : scanned * 1e9 / (pages.getLast().nanos() - pages.getFirst().nanos());
    var cost = new Cost(bytes, connections, calls, readUnits, scanRate);
    pages.clear();
    calls = 0;
    readUnits = 0;
    return cost;
  }

  private Fault.Reply answer(Fault.Call call, Fault.Api api) throws InterruptedException {
    ObjectNode request = AwsBatchRequest.json(call.body());
    if (READS.contains(call.action())) {
      request.put("ReturnConsumedCapacity", "TOTAL");
    }
    Fault.Reply reply =
        api.answer(
            new Fault.Call(
                call.action(),
                call.headers(),
                request.toString().getBytes(StandardCharsets.UTF_8)));
    ObjectNode response = AwsBatchRequest.json(reply.body());
    count(
        call.action(),
        response.findValues("CapacityUnits").stream().mapToDouble(JsonNode::asDouble).sum());
    if (response.get("Table") instanceof ObjectNode description) {
      description.putObject("OnDemandThroughput").put("MaxReadRequestUnits", MAX_READ_UNITS);
      return AwsReplies.success(response);
    }
    return reply;
  }

  private synchronized void count(String action, double units) {
    calls++;
    readUnits += READS.contains(action) ? units : 0;
    if (action.equals("Scan")) {
      pages.add(new ScanPage(System.nanoTime(), units));
    }
  }

  @Override
  public void close() {
    kafka.close();
  }
}
