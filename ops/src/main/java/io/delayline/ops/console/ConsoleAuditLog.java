package io.delayline.ops.console;

import io.delayline.ops.base.QueryJson;
import java.io.PrintStream;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Prints one JSON line before each change and one after it. Keys and values are omitted. */
record ConsoleAuditLog(PrintStream out) {

  record Entry(
      Instant time, String change, String client, Map<String, String> parameters, Object result) {}

  <T> T run(String name, ApiRequest request, Supplier<T> change) {
    print(name, request, "started");
    try {
      T result = change.get();
      print(name, request, result);
      return result;
    } catch (RuntimeException e) {
      print(name, request, "failed: " + JsonResponses.describe(e));
      throw e;
    }
  }

  private void print(String name, ApiRequest request, Object result) {
    Map<String, String> parameters = new TreeMap<>(request.parameters());
    parameters.keySet().removeAll(Set.of("key", "value"));
    out.println(
        QueryJson.line(new Entry(Instant.now(), name, request.client(), parameters, result)));
  }
}
