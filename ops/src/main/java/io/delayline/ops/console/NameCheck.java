package io.delayline.ops.console;

import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.wiring.InstallationPorts;
import java.util.List;

/** The likely typing mistakes in the parameters {@code topic} and {@code id}, as sentences. */
record NameCheck(List<String> problems) {
  static NameCheck of(InstallationPorts ports, ApiRequest request) {
    String id = request.optional("id").orElse("");
    return new NameCheck(TypingMistakes.in(ports.cluster(), request.required("topic"), id));
  }
}
