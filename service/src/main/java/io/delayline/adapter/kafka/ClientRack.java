package io.delayline.adapter.kafka;

import io.delayline.model.PrintableText;
import io.delayline.runtime.ConfigurationException;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The consumer's {@code client.rack}. Replicas in several zones share their settings, so the value
 * may also list the rack of each subnet, as in {@code 10.0.0.0/24=use1-az1,10.0.1.0/24=use1-az2}.
 *
 * @param value empty if the setting is absent
 */
public record ClientRack(String value) {
  private static final Pattern LIST = Pattern.compile("\\s*\\d+\\.[^=]*=.*", Pattern.DOTALL);
  private static final Pattern ENTRY =
      Pattern.compile("(\\d+(?:\\.\\d+){3})/(3[0-2]|[12]?\\d)\\s*=\\s*([^=\\s]+)");

  private record Subnet(InetAddress network, int prefixLength, String rack) {
    boolean contains(InetAddress address) {
      return address instanceof Inet4Address && prefixOf(address).equals(prefixOf(network));
    }

    private BigInteger prefixOf(InetAddress address) {
      return new BigInteger(1, address.getAddress()).shiftRight(Integer.SIZE - prefixLength);
    }
  }

  boolean listsSubnets() {
    return LIST.matcher(value).matches();
  }

  /**
   * Returns the rack of this host, or empty if it has none.
   *
   * @throws ConfigurationException if the list of subnets is malformed
   */
  public Optional<String> resolve() {
    return resolve(listsSubnets() ? localAddresses() : List.of());
  }

  Optional<String> resolve(List<InetAddress> addresses) {
    if (!listsSubnets()) {
      return Optional.of(value.strip()).filter(rack -> !rack.isEmpty());
    }
    List<Subnet> subnets = Arrays.stream(value.split(",")).map(ClientRack::parse).toList();
    return subnets.stream()
        .filter(subnet -> addresses.stream().anyMatch(subnet::contains))
        .map(Subnet::rack)
        .findFirst();
  }

  private static Subnet parse(String entry) {
    String error =
        "The consumer's client.rack has the entry %s. Write each entry as an IPv4 subnet and its rack, as in DELAYLINE_CONSUMER_CLIENT_RACK=10.0.0.0/24=use1-az1,10.0.1.0/24=use1-az2."
            .formatted(PrintableText.quoted(entry));
    Matcher parts = ENTRY.matcher(entry.strip());
    if (!parts.matches()) {
      throw new ConfigurationException(error);
    }
    try {
      return new Subnet(
          Inet4Address.ofLiteral(parts.group(1)), Integer.parseInt(parts.group(2)), parts.group(3));
    } catch (IllegalArgumentException e) {
      throw new ConfigurationException(error, e);
    }
  }

  private static List<InetAddress> localAddresses() {
    try {
      return NetworkInterface.networkInterfaces().flatMap(NetworkInterface::inetAddresses).toList();
    } catch (SocketException e) {
      throw new ConfigurationException(
          "Cannot list the network interfaces. Set DELAYLINE_CONSUMER_CLIENT_RACK to a single rack,"
              + " or remove it.",
          e);
    }
  }
}
