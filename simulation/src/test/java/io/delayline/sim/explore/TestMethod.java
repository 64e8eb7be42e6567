package io.delayline.sim.explore;

import io.delayline.sim.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/**
 * A test method with all its arguments.
 *
 * @param family the simple name of its class
 * @param id JUnit's unique id
 */
record TestMethod(String family, String name, String id) {
  /** Finds the tests in the simulation's package, without its subpackages. */
  static List<TestMethod> ofSimulation() {
    String name = Seeds.class.getPackageName();
    return discover(DiscoverySelectors.selectPackage(name), name);
  }

  static List<TestMethod> of(Class<?> family) {
    return discover(DiscoverySelectors.selectClass(family), family.getPackageName());
  }

  private static List<TestMethod> discover(DiscoverySelector selector, String packageName) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(LauncherDiscoveryRequestBuilder.request().selectors(selector).build());
    List<TestMethod> methods = new ArrayList<>();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(engine)) {
        if (test.getSource().orElse(null) instanceof MethodSource source
            && source.getJavaClass().getPackageName().equals(packageName)) {
          methods.add(
              new TestMethod(
                  source.getJavaClass().getSimpleName(),
                  source.getMethodName(),
                  test.getUniqueId()));
        }
      }
    }
    return methods;
  }

  /** Whether the pattern, in which {@code *} is any text, names this method or its family. */
  boolean matches(String pattern) {
    String regex = Pattern.quote(pattern).replace("*", "\\E.*\\Q");
    return family.matches(regex) || toString().matches(regex);
  }

  @Override
  public String toString() {
    return family + "#" + name;
  }
}
