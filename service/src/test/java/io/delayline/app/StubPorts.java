package io.delayline.app;

import io.delayline.codec.SampleMessages;
import io.delayline.model.ObjectRange;
import io.delayline.model.RecordOrigin;
import io.delayline.model.SendOutcome;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.relay.delivery.Emitter;
import io.delayline.relay.intake.MessageSource;
import io.delayline.relay.queue.DelayQueue;
import io.delayline.runtime.CallPurpose;
import io.delayline.runtime.ClockSkewMonitor;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Ports whose every method succeeds or fails on demand, in the way that its signature allows. */
final class StubPorts {
  /** The error that calls fail with; empty while they succeed. */
  String error = "";

  /** Runs inside each call, before it returns or calls back. */
  Runnable duringCall = () -> {};

  final Map<MessageSource.BackgroundCall, String> backgroundFailures =
      new EnumMap<>(MessageSource.BackgroundCall.class);

  final Set<Method> called = new HashSet<>();

  ServicePorts create(ClockSkewMonitor clock) throws ReflectiveOperationException {
    Class<?>[] types =
        Arrays.stream(ServicePorts.class.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    Object[] ports =
        Arrays.stream(types)
            .map(type -> type == ClockSkewMonitor.class ? clock : stub(type))
            .toArray();
    return ServicePorts.class.getDeclaredConstructor(types).newInstance(ports);
  }

  private Object stub(Class<?> port) {
    if (port == Optional.class) {
      return Optional.of(stub(DelayQueue.class)); // the burst queue
    }
    return Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, this::respond);
  }

  /** A call that throws if it fails. */
  void call() {
    duringCall.run();
    if (!error.isEmpty()) {
      throw new ServiceUnavailableException(error);
    }
  }

  private SendOutcome outcome() {
    duringCall.run();
    return error.isEmpty() ? SendOutcome.ACKNOWLEDGED : SendOutcome.notApplied(error);
  }

  private @Nullable Object respond(Object port, Method method, Object[] arguments) {
    called.add(method);
    return switch (method.getName()) {
      case "withPurpose", "withBreaker" -> port;
      case "prepare" -> (Emitter.PreparedSend) callback -> callback.accept(outcome());
      case "failures" -> backgroundFailures;
      case "topicOf" -> "delay.dlt";
      default -> externalCall(method, arguments);
    };
  }

  @SuppressWarnings("unchecked") // every callback of a port takes an Outcome
  private @Nullable Object externalCall(Method method, Object[] arguments) {
    int callback = List.of(method.getParameterTypes()).indexOf(Consumer.class);
    if (callback >= 0) {
      ((Consumer<SendOutcome>) arguments[callback]).accept(outcome());
      return null;
    }
    if (method.getGenericReturnType().getTypeName().contains("Outcome")) {
      return method.getReturnType() == List.class
          ? Collections.nCopies(((List<?>) arguments[0]).size(), outcome())
          : outcome();
    }
    call();
    return sample(method.getReturnType());
  }

  /** An argument or return value; null for types that no decorator reads. */
  static @Nullable Object sample(Class<?> type) {
    return switch (type.getSimpleName()) {
      case "boolean" -> true;
      case "int" -> 1;
      case "long" -> 1L;
      case "String" -> "orders";
      case "ObjectRange" -> new ObjectRange("orders", "key", 0, 1);
      case "List" -> List.of();
      case "CallPurpose" -> CallPurpose.INTAKE;
      case "RecordOrigin" -> new RecordOrigin("delay", 0, 0);
      case "DelayedMessage" -> SampleMessages.message(0, SampleMessages.NOON, 1);
      case "Consumer" -> (Consumer<SendOutcome>) outcome -> {};
      default -> null;
    };
  }
}
