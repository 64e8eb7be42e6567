package io.delayline.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TcpProxyTest {
  private static final int TIMEOUT_MILLIS = 60_000;

  private ServerSocket echo;
  private TcpProxy proxy;

  @BeforeEach
  void start() throws IOException {
    echo = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    Thread.ofVirtual().start(this::serve);
    proxy = TcpProxy.forPort(echo.getLocalPort());
  }

  @AfterEach
  void stop() throws IOException {
    proxy.close();
    echo.close();
  }

  private void serve() {
    while (!echo.isClosed()) {
      try {
        Socket client = echo.accept();
        Thread.ofVirtual().start(() -> echo(client));
      } catch (IOException e) {
        return; // the test has ended
      }
    }
  }

  private static void echo(Socket client) {
    try (client) {
      client.getInputStream().transferTo(client.getOutputStream());
    } catch (IOException e) {
      // The tests reset connections on purpose.
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), proxy.port());
    socket.setSoTimeout(TIMEOUT_MILLIS);
    return socket;
  }

  private static int roundTrip(Socket socket, int value) throws IOException {
    socket.getOutputStream().write(value);
    return socket.getInputStream().read();
  }

  /** The client sees a reset, or end of stream if the server side was reset first. */
  private static boolean isDisconnected(Socket socket) throws IOException {
    try {
      return roundTrip(socket, 8) == -1;
    } catch (SocketException e) {
      return true;
    }
  }

  @Test
  void forwardsInBothDirections() throws IOException {
    try (Socket socket = connect()) {
      assertThat(roundTrip(socket, 7)).isEqualTo(7);
      assertThat(roundTrip(socket, 8)).isEqualTo(8);
    }
  }

  @Test
  void refusesNewConnectionsAndResetsOpenOnes() throws IOException {
    try (Socket socket = connect()) {
      assertThat(roundTrip(socket, 7)).isEqualTo(7);
      proxy.refuse();
      assertThat(isDisconnected(socket)).isTrue();
    }
    assertThatThrownBy(this::connect).isInstanceOf(SocketException.class);
    proxy.pass();
    try (Socket socket = connect()) {
      assertThat(roundTrip(socket, 9)).isEqualTo(9);
    }
  }

  @Test
  void closesThePortBeforeRefuseReturns() {
    for (int i = 0; i < 200; i++) {
      proxy.refuse();
      assertThatThrownBy(this::connect).as("time %d", i).isInstanceOf(SocketException.class);
      proxy.pass();
    }
  }

  @Test
  void resetsNewConnectionsToo() throws IOException {
    proxy.reset();
    // The reset may arrive before connect returns.
    assertThatThrownBy(
            () -> {
              try (Socket socket = connect()) {
                roundTrip(socket, 7);
              }
            })
        .isInstanceOf(SocketException.class);
  }

  @Test
  void blackHoleBuffersUntilForwardingResumes() throws IOException {
    try (Socket socket = connect()) {
      assertThat(roundTrip(socket, 7)).isEqualTo(7);
      proxy.blackHole();
      socket.setSoTimeout(100);
      assertThatThrownBy(() -> roundTrip(socket, 8)).isInstanceOf(SocketTimeoutException.class);
      socket.setSoTimeout(TIMEOUT_MILLIS);
      proxy.pass();
      assertThat(socket.getInputStream().read()).isEqualTo(8);
    }
  }

  @Test
  void addsLatency() throws IOException {
    proxy.slow(Duration.ofMillis(50));
    try (Socket socket = connect()) {
      long begun = System.nanoTime();
      assertThat(roundTrip(socket, 7)).isEqualTo(7);
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isGreaterThan(Duration.ofMillis(49));
    }
  }
}
