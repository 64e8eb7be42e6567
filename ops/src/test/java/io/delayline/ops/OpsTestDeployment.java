package io.delayline.ops;

import io.delayline.config.ConfigSources;
import io.delayline.local.S3Emulator;
import io.delayline.local.World;
import io.delayline.local.WorldOptions;
import io.delayline.local.drill.Site;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The local environment that the ops ITs share. Each test has its own {@link Site} in it. */
public final class OpsTestDeployment implements AutoCloseable {
  private static final ExtensionContext.Namespace NAMESPACE =
      ExtensionContext.Namespace.create(OpsTestDeployment.class);

  static {
    // Most conditions run a command or scrape a replica.
    Awaitility.setDefaultPollDelay(Duration.ZERO);
    Awaitility.setDefaultPollInterval(Duration.ofMillis(400));
  }

  private final World world;

  private OpsTestDeployment(Path directory) {
    this.world = World.start(WorldOptions.in(directory));
    ConfigSources.configureAwsSdk(world.environment());
  }

  World world() {
    return world;
  }

  /** Creates topics, queues and a table whose names begin with this one. */
  public Site newSite(String name) {
    return Site.in(world, name);
  }

  S3Emulator s3() {
    return world.s3();
  }

  public String bootstrap() {
    return world.kafka().bootstrap();
  }

  /** A shell with the given settings, this JVM and the checkout's delayline command. */
  static BashRunner shell(Map<String, String> environment) {
    Path java = Path.of(System.getProperty("java.home"), "bin");
    return new BashRunner(environment)
        .with(Map.of("PATH", java + ":" + System.getenv("PATH")))
        .with(Map.of("BASH_FUNC_delayline%%", "() { localstack/launch \"$@\"; }"));
  }

  @Override
  public void close() {
    world.close();
  }

  /** Injects the shared instance and closes it after the test run. */
  public static final class DeploymentResolver implements ParameterResolver {
    @Override
    public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
      return parameter.getParameter().getType() == OpsTestDeployment.class;
    }

    @Override
    public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
      return context
          .getRoot()
          .getStore(NAMESPACE)
          .computeIfAbsent(
              OpsTestDeployment.class,
              _ -> new OpsTestDeployment(directory()),
              OpsTestDeployment.class);
    }

    private static Path directory() {
      try {
        return Files.createTempDirectory(Files.createDirectories(Path.of("target")), "ops-");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
