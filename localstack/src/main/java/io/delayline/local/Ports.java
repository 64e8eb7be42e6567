package io.delayline.local;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/** TCP ports of this machine's loopback address. */
public final class Ports {
  /** The address on which all local services listen. */
  public static final String HOST = "127.0.0.1";

  private static final int FIRST = 15_000;
  private static final int COUNT = 15_000;
  private static final int CONNECT_TIMEOUT_MILLIS = 1_000;
  private static final AtomicInteger NEXT =
      new AtomicInteger(ThreadLocalRandom.current().nextInt(COUNT));

  private Ports() {}

  /**
   * Returns a free port that this process has not handed out before. The port is below the
   * ephemeral range, so no outgoing connection takes it while its server is stopped.
   */
  public static int free() {
    for (int tries = 0; tries < COUNT; tries++) {
      int port = FIRST + Math.floorMod(NEXT.getAndIncrement(), COUNT);
      if (isFree(port)) {
        return port;
      }
    }
    throw new IllegalStateException("No free port on " + HOST + " from " + FIRST);
  }

  /**
   * Probes by connecting rather than binding: a child process started meanwhile would inherit a
   * bound socket and keep the port occupied.
   */
  public static boolean isFree(int port) {
    try (Socket socket = new Socket()) {
      socket.connect(
          new InetSocketAddress(InetAddress.getLoopbackAddress(), port), CONNECT_TIMEOUT_MILLIS);
      return false;
    } catch (ConnectException e) {
      return true;
    } catch (IOException e) {
      return false; // a listener exists but is not accepting connections
    }
  }
}
