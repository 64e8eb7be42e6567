package io.delayline.ops.action.setup;

import java.util.List;

/**
 * Creates one AWS resource as the Terraform module does with its defaults. Methods throw the
 * exceptions of {@link SetupCaller#call}.
 */
interface ResourceCreator {
  /** The kind and name, such as {@code queue delayline-delay}. */
  String label();

  boolean exists();

  /** Succeeds also if a concurrent setup has just created the resource. */
  void create();

  /** The features of a new resource that need a call of their own. */
  default List<Feature> features() {
    return List.of();
  }

  /**
   * Validates an existing resource as a replica would, and returns the warnings.
   *
   * @throws io.delayline.runtime.ConfigurationException if a replica cannot use the resource
   */
  List<String> validate();

  /**
   * A feature to enable.
   *
   * @param manualFix what the user must do if {@code enable} fails, as an imperative clause
   */
  record Feature(String name, Runnable enable, String manualFix) {}
}
