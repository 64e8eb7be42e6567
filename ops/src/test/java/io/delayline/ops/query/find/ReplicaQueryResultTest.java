package io.delayline.ops.query.find;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.delayline.adapter.kafka.admin.ConsumerGroupMembers;
import io.delayline.model.MessageId;
import io.delayline.ops.OpsFixtures;
import io.delayline.ops.source.HttpReplicas;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ReplicaQueryResultTest {
  private final HttpReplicas http = new HttpReplicas();
  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> queries = new ArrayList<>();

  private String replica(int code, String body) throws IOException {
    return replica("/api/held", code, body);
  }

  private String replica(String path, int code, String body) throws IOException {
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpServer server = HttpServer.create(any, 0);
    server.createContext(
        path,
        exchange -> {
          synchronized (queries) {
            queries.add(exchange.getRequestURI().getRawQuery());
          }
          exchange.sendResponseHeaders(code, body.length());
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stop() {
    http.close();
    servers.forEach(server -> server.stop(0));
  }

  private ReplicaQueryResult query(boolean isSettled, String... addresses) {
    return ReplicaQueryResult.query(
        http,
        new ConsumerGroupMembers(List.of(addresses), isSettled),
        "orders",
        new MessageId("a&b ü", OpsFixtures.NOON));
  }

  @Test
  void findsReplicaThatHoldsMessage() throws IOException {
    String holder = replica(200, "{\"held\": true}");
    ReplicaQueryResult all = query(true, replica(200, "{\"held\": false}"), holder);
    assertThat(all).isEqualTo(new ReplicaQueryResult(Optional.of(holder), List.of()));
    assertThat(queries).hasSize(2).containsOnly("topic=orders&id=a%26b+%C3%BC&due=1780315200000");
  }

  @Test
  void warnsAboutReplicasThatCouldNotBeQueried() throws IOException {
    String older = replica(404, "only /metrics");
    String gone = replica(200, "");
    servers.removeLast().stop(0);
    ReplicaQueryResult all = query(false, older, gone);
    assertThat(all.holder()).isEmpty();
    assertThat(all.warnings())
        .satisfiesExactly(
            line -> assertThat(line).contains(older, "404"),
            line -> assertThat(line).contains(gone),
            line -> assertThat(line).startsWith("The consumer group is rebalancing"));
    assertThat(query(true).warnings())
        .singleElement()
        .asString()
        .startsWith("No replica is running");
  }

  @Test
  void findsAWaitForCancelsOnAnyReplica() throws IOException {
    String older = replica("/api/status", 200, "{}");
    String current = replica("/api/status", 200, "{\"cancelWaitSeconds\": 0}");
    String waiting = waitingReplica("*");
    String failing = replica("/api/status", 500, "{}");
    assertThat(CancelWaitQuery.anyWaits(http, List.of(older, current), "shop")).isFalse();
    assertThat(CancelWaitQuery.anyWaits(http, List.of(failing, current, waiting), "shop")).isTrue();
    assertThatThrownBy(() -> CancelWaitQuery.anyWaits(http, List.of(current, failing), "shop"))
        .hasMessageContaining(failing);
  }

  @Test
  void findsAWaitOnlyForTheTargetsThatAReplicaNames() throws IOException {
    List<String> replicas = List.of(waitingReplica("a", "b", "c", "d", "billing.*", "mail.v1"));
    assertThat(CancelWaitQuery.anyWaits(http, replicas, "billing.reminders")).isTrue();
    assertThat(CancelWaitQuery.anyWaits(http, replicas, "mail.v1")).isTrue();
    assertThat(CancelWaitQuery.anyWaits(http, replicas, "mail")).isFalse();
    assertThat(CancelWaitQuery.anyWaits(http, replicas, "shop")).isFalse();
  }

  @Test
  void doesNotGuessWhichTargetsWait() throws IOException {
    String unnamed = replica("/api/status", 200, "{\"cancelWaitSeconds\": 40}");
    assertThatThrownBy(() -> CancelWaitQuery.anyWaits(http, List.of(unnamed), "shop"))
        .hasMessageContaining(unnamed);
  }

  private String waitingReplica(String... targets) throws IOException {
    String status = "{\"cancelWaitSeconds\": 40, \"cancelWaitTargets\": [\"%s\"]}";
    return replica("/api/status", 200, status.formatted(String.join("\", \"", targets)));
  }
}
