package io.delayline.testkit;

import io.delayline.local.Ports;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Simulates network failures in front of a loopback server, such as a Kafka broker. Change its mode
 * from one thread only.
 */
public final class TcpProxy implements AutoCloseable {
  private static final int BUFFER = 64 * 1024;

  /** A relay opens more connections at once than the default accept backlog of 50 holds. */
  private static final int BACKLOG = 1_024;

  private enum Mode {
    PASS,
    REFUSE,
    RESET,
    BLACK_HOLE
  }

  /** Buffered bytes and the time at which to forward them. */
  @SuppressWarnings("ArrayRecordComponent") // passed on, never compared
  private record DelayedBytes(byte[] bytes, long atNanos) {}

  private final int port = Ports.free();
  private final int serverPort;
  private final UnaryOperator<byte[]> rewrite;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();
  private @Nullable ServerSocket listener;
  private Thread acceptor = Thread.ofVirtual().unstarted(() -> {});
  private final AtomicLong responseBytes = new AtomicLong();
  private final AtomicLong connections = new AtomicLong();
  private Mode mode = Mode.PASS;
  private Duration delay = Duration.ZERO;

  private TcpProxy(int serverPort, UnaryOperator<byte[]> rewrite) {
    this.rewrite = rewrite;
    this.serverPort = serverPort;
    listen();
  }

  /** Starts a proxy for this loopback port. The server need not be running yet. */
  public static TcpProxy forPort(int serverPort) {
    return forPort(serverPort, UnaryOperator.identity());
  }

  /**
   * Like {@link #forPort(int)}, and passes each chunk of bytes from a client through a function.
   */
  public static TcpProxy forPort(int serverPort, UnaryOperator<byte[]> rewrite) {
    return new TcpProxy(serverPort, rewrite);
  }

  public int port() {
    return port;
  }

  /** The bytes that the server has sent. */
  public long responseBytes() {
    return responseBytes.get();
  }

  /** The connections that clients have opened. */
  public long connections() {
    return connections.get();
  }

  /** Resumes normal forwarding, including the bytes buffered during {@link #blackHole()}. */
  public void pass() {
    setMode(Mode.PASS, Duration.ZERO);
    listen();
  }

  /** Adds latency to the traffic from clients to the server. */
  public void slow(Duration by) {
    setMode(Mode.PASS, by);
  }

  /** Refuses new connections and resets open ones. */
  public void refuse() {
    setMode(Mode.REFUSE, Duration.ZERO);
    stopListening();
    open.forEach(TcpProxy::reset);
  }

  /** Resets open connections, and resets new ones right after accepting them. */
  public void reset() {
    setMode(Mode.RESET, Duration.ZERO);
    open.forEach(TcpProxy::reset);
  }

  /** Keeps and accepts connections but forwards no bytes. */
  public void blackHole() {
    setMode(Mode.BLACK_HOLE, Duration.ZERO);
  }

  @Override
  public void close() {
    refuse();
  }

  private synchronized void setMode(Mode next, Duration by) {
    mode = next;
    delay = by;
    notifyAll();
  }

  private synchronized Mode mode() {
    return mode;
  }

  private synchronized long delayNanos() {
    return delay.toNanos();
  }

  private synchronized void awaitForwarding() throws InterruptedException {
    while (mode == Mode.BLACK_HOLE) {
      wait();
    }
  }

  private void listen() {
    if (listener != null) {
      return;
    }
    try {
      ServerSocket starting = new ServerSocket();
      starting.setReuseAddress(true);
      starting.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), BACKLOG);
      listener = starting;
      acceptor = Thread.ofVirtual().name("tcp-proxy").start(() -> accept(starting));
    } catch (IOException e) {
      throw new UncheckedIOException("Cannot listen on port " + port, e);
    }
  }

  /** Joins the acceptor, because the port stays open until that thread leaves {@code accept}. */
  private void stopListening() {
    if (listener == null) {
      return;
    }
    try {
      listener.close();
      listener = null;
      acceptor.join();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void accept(ServerSocket from) {
    while (!from.isClosed()) {
      try {
        Socket client = from.accept();
        connections.incrementAndGet();
        open.add(client);
        Thread.ofVirtual().name("tcp-proxy-connection").start(() -> connect(client));
      } catch (IOException e) {
        return; // the listener is closed
      }
    }
  }

  private void connect(Socket client) {
    if (mode() == Mode.RESET) {
      reset(client);
      return;
    }
    try {
      Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
      open.add(server);
      client.setTcpNoDelay(true);
      server.setTcpNoDelay(true);
      Thread.ofVirtual().name("tcp-proxy-back").start(() -> pump(server, client, false));
      pump(client, server, true);
    } catch (IOException e) {
      reset(client);
    }
  }

  private void pump(Socket from, Socket to, boolean isRequests) {
    BlockingQueue<DelayedBytes> delayed = new LinkedBlockingQueue<>();
    Thread writer = Thread.ofVirtual().name("tcp-proxy-writer").start(() -> write(delayed, to));
    try (from;
        to) {
      InputStream in = from.getInputStream();
      byte[] buffer = new byte[BUFFER];
      for (int read = in.read(buffer); read >= 0; read = in.read(buffer)) {
        responseBytes.addAndGet(isRequests ? 0 : read);
        long delayNanos = isRequests ? delayNanos() : 0;
        byte[] chunk = Arrays.copyOf(buffer, read);
        delayed.add(
            new DelayedBytes(
                isRequests ? rewrite.apply(chunk) : chunk, System.nanoTime() + delayNanos));
      }
      delayed.add(new DelayedBytes(new byte[0], System.nanoTime()));
      writer.join();
    } catch (IOException e) {
      reset(to); // propagate the failure to the other side
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      writer.interrupt();
      open.remove(from);
      open.remove(to);
    }
  }

  /** Writes the chunks in order, each at its scheduled time. An empty chunk ends the stream. */
  private void write(BlockingQueue<DelayedBytes> delayed, Socket to) {
    try {
      OutputStream out = to.getOutputStream();
      for (DelayedBytes next = delayed.take(); next.bytes.length > 0; next = delayed.take()) {
        awaitForwarding();
        TimeUnit.NANOSECONDS.sleep(next.atNanos - System.nanoTime());
        out.write(next.bytes);
      }
    } catch (IOException e) {
      reset(to);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // the connection is gone
    }
  }

  /** Closes the socket with RST instead of FIN. */
  private static void reset(Socket socket) {
    try (socket) {
      socket.setSoLinger(true, 0);
    } catch (IOException e) {
      // Already closed.
    }
  }
}
