package io.delayline.ops.cli;

import io.delayline.codec.BundleCodec;
import java.lang.management.ManagementFactory;
import java.security.NoSuchAlgorithmException;
import java.util.Set;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLContext;

/**
 * Initializes slow libraries on a second core while the main thread parses the command. No step may
 * log, because SLF4J prints a warning if two threads race to initialize it.
 */
final class LibraryPreloader {
  private static final Set<String> READ_ROWS =
      Set.of("find", "cancel", "reschedule", "pending", "export");
  private static final Set<String> READ_NO_ROWS = Set.of("send", "backlog", "dead-letters");

  private LibraryPreloader() {}

  /** Does nothing for a command that may not need the libraries. */
  static void startFor(String command) {
    if (READ_ROWS.contains(command) || READ_NO_ROWS.contains(command)) {
      // FutureTask swallows a failure. The command fails again when it uses the library, and
      // reports the error then.
      Thread.ofPlatform()
          .daemon()
          .name("preloader")
          .start(new FutureTask<>(() -> preload(READ_ROWS.contains(command))));
    }
  }

  private static Void preload(boolean readsRows) throws NoSuchAlgorithmException {
    var _ = ClassLoader.getSystemResource("missing"); // opens every jar, as a service loader does
    var _ = SSLContext.getDefault(); // reads the trusted certificates
    var _ = ManagementFactory.getPlatformMBeanServer(); // Kafka's clients register there
    if (readsRows) {
      var _ = new BundleCodec(); // links the native library of zstd
    }
    return null;
  }
}
