package io.delayline.ops.console;

import io.delayline.ops.client.DeploymentClient;
import io.delayline.ops.fact.id.TypingMistakes;
import java.util.List;

/** The likely typing mistakes in the parameters {@code topic} and {@code id}, as sentences. */
record NameCheck(List<String> problems) {
  static NameCheck of(DeploymentClient client, ApiRequest request) {
    String id = request.optional("id").orElse("");
    return new NameCheck(
        TypingMistakes.in(client.ports().cluster(), request.required("topic"), id));
  }
}
