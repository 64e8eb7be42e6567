package io.delayline.ops.action.purge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.ops.cli.text.PurgeText;
import io.delayline.ops.source.HttpReplicas;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaConfirmationTest {
  private final List<HttpServer> servers = new ArrayList<>();

  private final HttpReplicas replicas = new HttpReplicas();

  @AfterEach
  void stop() {
    replicas.close();
    servers.forEach(server -> server.stop(0));
  }

  private String replica(int status, String metrics) throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(metrics.getBytes(UTF_8));
          }
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  @Test
  void isInEffectOnlyWithAConfirmationAndNoWarning() {
    assertThat(text(List.of("a:1"), List.of()))
        .isEqualTo("The purge is in effect. Replicas that confirmed it: 1.");
    assertThat(List.of(text(List.of(), List.of()), text(List.of("a:1"), List.of("No answer."))))
        .allSatisfy(text ->
            assertThat(text)
                .contains("stored but not confirmed", "The purge rules are now")
                .doesNotContain("in effect"));
  }

  @Test
  void warnsOfARebalanceAndOfAnEmptyGroup() throws IOException {
    String current = replica(200, "delayline_purge_revision 7.0\n");
    var rebalancing = new ConsumerGroupMembers(List.of(current), false);
    var empty = new ConsumerGroupMembers(List.of(), true);

    var result = ReplicaConfirmation.query(rebalancing, replicas, 7, Duration.ofMinutes(1));

    assertThat(result.confirmed()).containsExactly(current);
    assertThat(result.warnings()).singleElement().asString().contains("rebalancing");
    assertThat(ReplicaConfirmation.query(empty, replicas, 7, Duration.ofMinutes(1)).warnings())
        .singleElement()
        .asString()
        .contains("no members");
  }

  private static String text(List<String> confirmed, List<String> warnings) {
    return String.join(
        "\n", PurgeText.confirmation(new ReplicaConfirmation(confirmed, List.of(), warnings)));
  }

  @Test
  void namesTheReplicasThatLagOrPredatePurges() throws IOException {
    String current = replica(200, "delayline_purge_revision 7.0\n");
    String lagging = replica(200, "delayline_purge_revision 6.0\n");
    String older = replica(200, "delayline_held 0.0\n");
    String failing = replica(503, "");

    var result =
        ReplicaConfirmation.query(
            new ConsumerGroupMembers(List.of(current, lagging, older, failing), true),
            replicas,
            7,
            Duration.ofMinutes(1));

    assertThat(result.confirmed()).containsExactly(current);
    assertThat(result.missing()).containsExactly(lagging, older);
    assertThat(result.warnings()).singleElement().asString().contains(failing);
    assertThat(PurgeText.confirmation(result)).noneMatch(line -> line.contains("is in effect"));
  }

  @Test
  void doesNotCountOneAnswerForSeveralReplicasWithTheSameAddress() throws IOException {
    String shared = replica(200, "delayline_purge_revision 7.0\n");
    var members = new ConsumerGroupMembers(List.of(shared, shared), true);

    var result = ReplicaConfirmation.query(members, replicas, 7, Duration.ofMinutes(1));

    assertThat(PurgeText.confirmation(result))
        .anyMatch(line -> line.contains("DELAYLINE_HTTP_ADVERTISED_ADDRESS"))
        .contains("The purge is stored but not confirmed. Replicas that confirmed it: 1.");
  }

  @Test
  void warnsOfAnImpossiblePort() {
    var members = new ConsumerGroupMembers(List.of("127.0.0.1:99999"), true);

    assertThat(ReplicaConfirmation.query(members, replicas, 7, Duration.ofMinutes(1)).warnings())
        .singleElement()
        .asString()
        .contains("could not be asked");
  }
}
