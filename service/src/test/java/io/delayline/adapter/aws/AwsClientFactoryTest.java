package io.delayline.adapter.aws;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.security.auth.login.AppConfigurationEntry.LoginModuleControlFlag.REQUIRED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import io.delayline.adapter.kafka.KafkaProblems;
import io.delayline.runtime.ConfigurationException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.sasl.SaslException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.msk.auth.iam.IAMClientCallbackHandler;
import software.amazon.msk.auth.iam.IAMLoginModule;
import software.amazon.msk.auth.iam.internals.IAMSaslClient;

/** The errors of the SDK's real credentials providers, whose endpoints are a local server. */
class AwsClientFactoryTest {
  private static final String SECRET = "s3cr3t";
  private static final String ROLE = "arn:aws:iam::123456789012:role/relay";
  private static final String REFUSAL = "Not authorized to perform sts:AssumeRoleWithWebIdentity";

  private final Properties original = (Properties) System.getProperties().clone();
  @TempDir private Path directory;
  private HttpServer server;
  private String url;

  /** A system property cannot unset a variable. */
  @BeforeAll
  static void requireNoCredentialsInTheEnvironment() {
    assumeTrue(
        System.getenv().keySet().stream()
            .noneMatch(name -> name.matches("AWS_(ACCESS|SECRET|ROLE|WEB|PROFILE|CONTAINER).*")));
  }

  @BeforeEach
  void useOnlyLocalSources() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.start();
    url = "http://127.0.0.1:" + server.getAddress().getPort();
    Stream.of("aws.accessKeyId", "aws.secretAccessKey", "aws.profile")
        .forEach(System::clearProperty);
    System.setProperty("aws.region", "eu-central-1");
    System.setProperty("aws.disableEc2Metadata", "true");
    System.setProperty("aws.endpointUrlSts", url);
    System.setProperty("aws.containerServiceEndpoint", url);
    System.setProperty("aws.sharedCredentialsFile", file("credentials", ""));
    useConfig("[default]\nregion = eu-central-1");
  }

  @AfterEach
  void restore() {
    server.stop(0);
    System.getProperties().keySet().retainAll(original.keySet());
    System.getProperties().putAll(original);
  }

  @Test
  void triesTheProvidersOfTheDefaultChainInItsOrder() {
    try (var chain = DefaultCredentialsProvider.builder().build()) {
      String error =
          catchThrowableOfType(SdkClientException.class, chain::resolveCredentials).getMessage();
      assertThat(Stream.of(CredentialSource.values()).map(each -> each.newProvider().toString()))
          .map(name -> name.replaceFirst("\\(.*", ""))
          .containsExactlyElementsOf(
              Pattern.compile("\\w+CredentialsProvider(?=\\()")
                  .matcher(error)
                  .results()
                  .map(MatchResult::group)
                  .distinct()
                  .toList());
    }
  }

  @Test
  void namesNoProviderIfNoneIsConfigured() {
    assertThat(failure())
        .isEqualTo(
            "No AWS credentials are found: give the task or pod a role, or set AWS_ACCESS_KEY_ID"
                + " and AWS_SECRET_ACCESS_KEY.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"aws.accessKeyId", "aws.secretAccessKey"})
  void reportsHalfAnAccessKey(String property) {
    System.setProperty(property, SECRET);
    assertThat(failure()).containsOnlyOnce("Only one of AWS_ACCESS_KEY_ID and AWS_SECRET");
  }

  @Test
  void reportsThatStsRefusesTheRole() throws IOException {
    useWebIdentity();
    respond(403, stsError("AccessDenied", REFUSAL));
    assertThat(failure())
        .contains("AccessDenied: " + REFUSAL, "trusts the service account")
        .doesNotContain("profile", "container");
  }

  @Test
  void hidesATokenThatStsRepeats() throws IOException {
    useWebIdentity();
    respond(400, stsError("InvalidIdentityToken", "Cannot parse " + SECRET + "\nforged line"));
    assertThat(failure()).contains("InvalidIdentityToken: Cannot parse ***\\nforged line");
  }

  @Test
  void reportsAMissingTokenFile() throws IOException {
    useWebIdentity();
    Files.delete(directory.resolve("token"));
    assertThat(failure()).contains("NoSuchFileException " + directory.resolve("token"));
  }

  @Test
  void reportsARoleWithoutAToken() {
    System.setProperty("aws.roleArn", ROLE);
    assertThat(failure()).containsPattern("AWS_WEB_IDENTITY_TOKEN_FILE .* must be set");
  }

  @Test
  void reportsThatThePodIdentityAgentRefuses() throws IOException {
    usePodIdentity(SECRET);
    respond(
        400, "{\"code\": \"AccessDenied\", \"message\": \"No association for " + SECRET + "\"}");
    assertThat(failure()).contains("No association for ***", "Pod Identity");
  }

  @Test
  void reportsAnAgentThatIsNotRunning() throws IOException {
    usePodIdentity(SECRET);
    server.stop(0);
    assertThat(failure()).contains("Connection refused");
  }

  @Test
  void hidesATokenThatIsNoValidHeader() throws IOException {
    usePodIdentity(SECRET + "\n" + SECRET + "\n");
    assertThat(failure()).contains("Illegal character(s) in message header value");
  }

  @Test
  void hidesThePathOfATasksCredentials() {
    System.setProperty("aws.containerCredentialsPath", "/v2/credentials/" + SECRET);
    assertThat(failure()).contains("not found at " + url + "***", "ECS task role");
  }

  @Test
  void hidesTheQueryOfTheAgentsAddress() {
    System.setProperty("aws.containerCredentialsFullUri", url + "/credentials?key=" + SECRET);
    assertThat(failure()).contains("not found at " + url + "/credentials?***");
  }

  @Test
  void hidesAMalformedResponse() {
    System.setProperty("aws.containerCredentialsFullUri", url);
    respond(200, "{\"SecretAccessKey\": " + SECRET + "}");
    assertThat(failure()).contains("not valid JSON");
  }

  @Test
  void reportsAMissingProfileWithoutListingTheOthers() throws IOException {
    useConfig("[profile other]\naws_access_key_id = a\naws_secret_access_key = " + SECRET);
    System.setProperty("aws.profile", "typo");
    assertThat(failure()).contains("no credentials for profile 'typo'").doesNotContain("other");
  }

  @Test
  void usesAProfileFromAwsLogin() throws IOException, NoSuchAlgorithmException {
    String session = "arn:aws:iam::123456789012:user/operator";
    byte[] hash = MessageDigest.getInstance("SHA-256").digest(session.getBytes(UTF_8));
    file(
        HexFormat.of().formatHex(hash) + ".json",
        """
        {"accessToken": {"accessKeyId": "test", "secretAccessKey": "%s", "sessionToken": "test",
                         "accountId": "123456789012", "expiresAt": "2999-01-01T00:00:00Z"},
         "clientId": "test", "refreshToken": "test", "dpopKey": "test"}
        """
            .formatted(SECRET));
    System.setProperty("aws.loginCacheDirectory", directory.toString());
    System.setProperty("aws.endpointUrlSignin", url);
    useConfig("[default]\nregion = eu-central-1\nlogin_session = " + session);

    var provider = CredentialSource.findProvider(_ -> {});

    assertThat(provider.resolveCredentials().secretAccessKey()).isEqualTo(SECRET);
    CredentialSource.close(provider);
  }

  @Test
  void reportsThatStsRefusesTheRoleOfAProfile() throws IOException {
    String sessionToken = SECRET.repeat(50);
    useConfig(
        """
        [default]
        role_arn = %s
        source_profile = base
        [profile base]
        aws_access_key_id = test
        aws_secret_access_key = test
        aws_session_token = %s
        """
            .formatted(ROLE, sessionToken));
    respond(403, stsError("SignatureDoesNotMatch", "x-amz-security-token:" + sessionToken));
    assertThat(failure()).contains("SignatureDoesNotMatch: x-amz-security-token:***", "'default'");
  }

  @Test
  void reportsTheErrorOfACredentialProcessButNotItsCommandOrOutput() throws IOException {
    useConfig("[default]\ncredential_process = echo " + SECRET + "; echo Log in first >&2; exit 3");
    assertThat(failure()).contains("exit value (3)", "Log in first");
    useConfig("[default]\ncredential_process = echo " + SECRET);
    assertThat(failure()).contains("not valid JSON");
  }

  @Test
  void hidesAKeyInTheErrorOfACredentialProcess() throws IOException {
    String key = SECRET + "/" + "k".repeat(33);
    useConfig("[default]\ncredential_process = echo Cannot store key=" + key + " >&2; exit 1");
    assertThat(failure()).contains("Cannot store key=***");
  }

  @Test
  void reportsAMalformedProfileFile() throws IOException {
    useConfig("[default]\naws_secret_access_key " + SECRET);
    assertThat(failure()).contains("on line 2");
  }

  @Test
  void reportsEveryConfiguredProvider() throws IOException {
    useWebIdentity();
    usePodIdentity(SECRET);
    respond(403, stsError("AccessDenied", REFUSAL));
    assertThat(failure()).contains(REFUSAL, "The container provider failed");
  }

  @Test
  void warnsIfALaterProviderReplacesARefusedRole() throws IOException {
    useWebIdentity();
    respond(403, stsError("AccessDenied", REFUSAL));
    useConfig("[default]\naws_access_key_id = test\naws_secret_access_key = " + SECRET);
    List<String> warnings = new ArrayList<>();
    assertThat(CredentialSource.findProvider(warnings::add).resolveCredentials().secretAccessKey())
        .isEqualTo(SECRET);
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains(REFUSAL, "Using ProfileCredentialsProvider instead")
        .doesNotContain(SECRET);
  }

  /** The Kafka login has a chain of its own. */
  @Test
  void shortensTheErrorOfTheMskLoginToItsCause() throws IOException {
    useConfig("[profile other]\nregion = eu-central-1");
    assertThat(mskLoginFailure()).isEqualTo("the MSK IAM login found no AWS credentials");

    useWebIdentity();
    respond(403, stsError("AccessDenied", REFUSAL + " with " + SECRET.repeat(50)));
    System.setProperty("aws.profile", "typo");
    assertThat(mskLoginFailure())
        .contains("credentials: WebIdentityTokenFileCredentialsProvider: " + REFUSAL + " with ***")
        .endsWith("Profile file contained no credentials for profile 'typo'")
        .doesNotContain(SECRET, "other");
  }

  private static String mskLoginFailure() throws SaslException {
    var login =
        new AppConfigurationEntry(
            IAMLoginModule.class.getName(), REQUIRED, Map.of("awsMaxRetries", "0"));
    var handler = new IAMClientCallbackHandler();
    handler.configure(Map.of(), "AWS_MSK_IAM", List.of(login));
    String mechanism =
        IAMSaslClient.getMechanismNameForClassLoader(IAMLoginModule.class.getClassLoader());
    var client =
        new IAMSaslClient.IAMSaslClientFactory()
            .createSaslClient(
                new String[] {mechanism}, "", "kafka", "127.0.0.1", Map.of(), handler);
    var failure =
        catchThrowableOfType(SaslException.class, () -> client.evaluateChallenge(new byte[0]));
    handler.close();
    return KafkaProblems.shortenLoginError(failure.toString());
  }

  private static String failure() {
    var failure =
        catchThrowableOfType(ConfigurationException.class, AwsClientFactory::fromEnvironment);
    assertThat(failure).hasNoCause().message().doesNotContain(SECRET).hasLineCount(1);
    return String.valueOf(failure.getMessage());
  }

  private void useWebIdentity() throws IOException {
    System.setProperty("aws.roleArn", ROLE);
    System.setProperty("aws.webIdentityTokenFile", file("token", SECRET));
  }

  private void usePodIdentity(String token) throws IOException {
    System.setProperty("aws.containerCredentialsFullUri", url + "/v1/credentials");
    System.setProperty("aws.containerAuthorizationTokenFile", file("pod-token", token));
  }

  private void useConfig(String text) throws IOException {
    System.setProperty("aws.configFile", file("config", text));
  }

  private String file(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text).toString();
  }

  private static String stsError(String code, String message) {
    return "<ErrorResponse><Error><Code>%s</Code><Message>%s</Message></Error></ErrorResponse>"
        .formatted(code, message);
  }

  private void respond(int status, String body) {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(status, 0);
            exchange.getResponseBody().write(body.getBytes(UTF_8));
          }
        });
  }
}
