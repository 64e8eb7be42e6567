package io.delayline.sim.explore;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.PackageNameFilter;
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
  private static final String SIMULATION_PACKAGE = "io.delayline.sim";

  /** Finds the tests in all packages of the simulation, except the explorer's own tests. */
  static List<TestMethod> ofSimulation() {
    return discover(
        DiscoverySelectors.selectPackage(SIMULATION_PACKAGE),
        PackageNameFilter.excludePackageNames(TestMethod.class.getPackageName()));
  }

  static List<TestMethod> of(Class<?> family) {
    return discover(DiscoverySelectors.selectClass(family));
  }

  private static List<TestMethod> discover(
      DiscoverySelector selector, PackageNameFilter... filters) {
    TestPlan plan =
        LauncherFactory.create()
            .discover(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(selector)
                    .filters(filters)
                    .build());
    List<TestMethod> methods = new ArrayList<>();
    for (TestIdentifier engine : plan.getRoots()) {
      for (TestIdentifier test : plan.getDescendants(engine)) {
        if (test.getSource().orElse(null) instanceof MethodSource source) {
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
