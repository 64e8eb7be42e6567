package io.delayline.ops;

import io.delayline.local.BrokerOptions;
import io.delayline.local.Ports;
import io.delayline.testkit.SecureCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.metadata.authorizer.StandardAuthorizer;
import org.apache.kafka.server.authorizer.Action;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.apache.kafka.server.authorizer.AuthorizationResult;

/**
 * The settings of a broker with SASL/PLAIN and TLS that denies whatever no ACL allows. Its
 * plaintext listener is for the test itself, and allows everything.
 */
final class AuthorizingBroker {
  static final String PASSWORD = "local-only";
  static final Set<Access> ALLOWED = ConcurrentHashMap.newKeySet();
  static final Set<Access> DENIED = ConcurrentHashMap.newKeySet();

  record Access(String user, AclOperation operation, ResourcePattern resource) {}

  /** Records what requests need. Kafka marks the decisions that only probe as not to be logged. */
  public static final class RecordingAuthorizer extends StandardAuthorizer {
    @Override
    public List<AuthorizationResult> authorize(
        AuthorizableRequestContext request, List<Action> actions) {
      List<AuthorizationResult> results = super.authorize(request, actions);
      for (int i = 0; i < actions.size(); i++) {
        Action action = actions.get(i);
        boolean allowed = results.get(i) == AuthorizationResult.ALLOWED;
        if (allowed ? action.logIfAllowed() : action.logIfDenied()) {
          String user = request.principal().getName();
          (allowed ? ALLOWED : DENIED)
              .add(new Access(user, action.operation(), action.resourcePattern()));
        }
      }
      return results;
    }
  }

  private final Path keystore;
  private final String secureAddress = Ports.HOST + ":" + Ports.free();

  AuthorizingBroker(Path directory) {
    this.keystore = directory.toAbsolutePath().resolve("broker.p12");
    SecureCluster.createCertificate(keystore, PASSWORD);
  }

  BrokerOptions options(Collection<String> users) {
    int plainPort = Ports.free();
    String controller = Ports.HOST + ":" + Ports.free();
    String listeners =
        "PLAINTEXT://" + Ports.HOST + ":" + plainPort + ",SASL_SSL://" + secureAddress;
    String logins =
        users.stream()
            .map(user -> " user_%s=\"%s\"".formatted(user, PASSWORD))
            .collect(Collectors.joining());
    return new BrokerOptions(
        plainPort,
        0,
        Map.of(
            "listeners",
            listeners + ",CONTROLLER://" + controller,
            "advertised.listeners",
            listeners,
            "controller.quorum.voters",
            "1@" + controller,
            "listener.security.protocol.map",
            "PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL,CONTROLLER:PLAINTEXT",
            "sasl.enabled.mechanisms",
            "PLAIN",
            "listener.name.sasl_ssl.plain.sasl.jaas.config",
            "org.apache.kafka.common.security.plain.PlainLoginModule required" + logins + ";",
            "ssl.keystore.location",
            keystore.toString(),
            "ssl.keystore.password",
            PASSWORD,
            "authorizer.class.name",
            RecordingAuthorizer.class.getName(),
            "super.users",
            "User:ANONYMOUS"));
  }

  /** The address, and the settings for a private certificate authority. */
  Map<String, String> environment() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(keystore.toFile(), PASSWORD.toCharArray());
    byte[] certificate = store.getCertificate(store.aliases().nextElement()).getEncoded();
    String pem =
        "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
            .formatted(Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(certificate));
    return Map.of(
        "DELAYLINE_KAFKA_BOOTSTRAP_SERVERS", secureAddress,
        "DELAYLINE_KAFKA_SSL_TRUSTSTORE_TYPE", "PEM",
        "DELAYLINE_KAFKA_SSL_TRUSTSTORE_CERTIFICATES", pem);
  }
}
