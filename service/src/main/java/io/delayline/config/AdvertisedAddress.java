package io.delayline.config;

import java.io.UncheckedIOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Chooses the address at which commands reach this replica. Only Fargate has a default: elsewhere,
 * a container's own address may be unreachable while the address that the broker sees works.
 */
public final class AdvertisedAddress {
  private AdvertisedAddress() {}

  public static Optional<InetAddress> of(Config config) {
    return config
        .service()
        .httpAdvertisedAddress()
        .or(() -> ofFargateTask(System.getenv(), AdvertisedAddress::localAddresses));
  }

  /** A task has one IPv4 address in its VPC, and a link-local one for the ECS agent. */
  static Optional<InetAddress> ofFargateTask(
      Map<String, String> environment, Supplier<Stream<InetAddress>> localAddresses) {
    if (!"AWS_ECS_FARGATE".equals(environment.get("AWS_EXECUTION_ENV"))) {
      return Optional.empty();
    }
    return localAddresses
        .get()
        .filter(address -> address instanceof Inet4Address)
        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
        .findFirst();
  }

  private static Stream<InetAddress> localAddresses() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses);
    } catch (SocketException e) {
      throw new UncheckedIOException(
          "Cannot list the network interfaces. Set DELAYLINE_HTTP_ADVERTISED_ADDRESS.", e);
    }
  }
}
