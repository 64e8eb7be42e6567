package io.delayline.sim.used;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.delayline.model.DurationFormat;
import io.delayline.model.HeaderNames;
import io.delayline.ops.action.change.ListCancelResult;
import io.delayline.ops.action.send.DryRunResult;
import io.delayline.ops.action.send.OutgoingRecord;
import io.delayline.ops.action.send.SendCondition;
import io.delayline.ops.action.send.SendInput;
import io.delayline.ops.base.Deadline;
import io.delayline.ops.base.QueryJson;
import io.delayline.ops.query.find.FindOptions;
import io.delayline.ops.query.find.FindResult;
import io.delayline.ops.query.find.MessageFinder;
import io.delayline.ops.query.pending.BacklogReport;
import io.delayline.ops.query.pending.PendingFilter;
import io.delayline.ops.query.pending.PendingPage;
import io.delayline.ops.source.table.InMemoryTable;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.FindWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.PendingWiring;
import io.delayline.ops.wiring.SendWiring;
import io.delayline.sim.harness.SimEnvironment;
import io.delayline.sim.recovery.SimTableMaintenance;
import io.delayline.sim.used.Answer.Question;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the commands about everything that has been written, while the simulation stands still. */
final class Questions {
  private static final int PAGE_SIZE = 8;

  /** {@code find} is asked about the occurrences that are due within this time. */
  private static final Duration NEAR = Duration.ofMinutes(30);

  private final InstallationPorts ports;
  private final Instant at;
  private final List<PlannedMessage> written;

  Questions(History history) {
    SimEnvironment env = history.env();
    var scans = new SimTableMaintenance(env.table(), new Random(env.ledger().digest()));
    this.ports = env.cluster().ports(new InMemoryTable(env.table().stores(), scans, env.bucket()));
    this.at = ports.wall().instant();
    this.written = history.writtenBefore(at);
  }

  List<Answer> askAll() {
    List<Answer> answers = new ArrayList<>(List.of(pending(), backlog()));
    List<String> lines = new CopyOnWriteArrayList<>();
    answers.add(export(lines));
    answers.add(
        send(Question.SEND_EXPORT, written, SendCondition.IF_ABSENT, String.join("\n", lines)));
    written.forEach(message -> answers.addAll(askAbout(message)));
    Map<String, List<PlannedMessage>> byId = new TreeMap<>();
    written.forEach(each ->
        each.ownId.ifPresent(id -> byId.computeIfAbsent(id, _ -> new ArrayList<>()).add(each)));
    byId.forEach((id, messages) -> answers.addAll(askAbout(id, messages)));
    return answers;
  }

  private List<Answer> askAbout(PlannedMessage message) {
    List<PlannedMessage> subject = List.of(message);
    List<Answer> answers = new ArrayList<>();
    if (!message.isOccurrence()) {
      answers.add(
          found(
              Question.FIND_BY_POSITION, subject, finder().findByOrigin(message.record.origin())));
    }
    boolean isFar =
        message.isOccurrence() && Duration.between(at, message.due).abs().compareTo(NEAR) > 0;
    if (message.isValid() && !isFar) {
      answers.add(
          found(
              Question.FIND_BY_DUE_TIME,
              subject,
              finder().findById(message.target(), message.id(), message.due)));
    }
    return answers;
  }

  private List<Answer> askAbout(String id, List<PlannedMessage> messages) {
    String target = messages.getFirst().target();
    boolean isSeries = messages.getFirst().isOccurrence();
    String line =
        "{\"topic\": \"%s\", \"id\": \"%s\", \"%s\": \"1h\", \"key\": \"k\", \"value\": \"new\"}"
            .formatted(target, id, isSeries ? "every" : "for");
    List<Answer> answers = new ArrayList<>();
    if (!isSeries) {
      answers.add(found(Question.FIND_BY_ID, messages, finder().findById(target, id, null)));
    }
    answers.add(cancel(target, id, messages));
    answers.add(send(Question.SEND_IF_ABSENT, messages, SendCondition.IF_ABSENT, line));
    answers.add(send(Question.SEND_IF_PENDING, messages, SendCondition.IF_PENDING, line));
    return answers;
  }

  private MessageFinder finder() {
    return FindWiring.finder(ports, new FindOptions(true, false, false, null, Deadline.UNLIMITED));
  }

  /** A search for one message also shows its replacements, after that message. */
  private Answer found(Question question, List<PlannedMessage> subject, FindResult result) {
    List<String> states =
        result.messages().stream()
            .limit(question == Question.FIND_BY_ID ? Long.MAX_VALUE : 1)
            .map(each ->
                Answer.name(
                        Objects.requireNonNullElse(each.id(), subject.getFirst().id()), each.due())
                    + " "
                    + each.state())
            .toList();
    return new Answer(question, at, subject, states, result.warnings());
  }

  private Answer pending() {
    var filter = new PendingFilter(null, History.minute(History.END), null, null);
    List<String> listed = new ArrayList<>();
    Set<String> notes = new LinkedHashSet<>();
    String cursor = null;
    do {
      PendingPage page =
          PendingWiring.query(ports).stream(
              filter,
              cursor,
              PAGE_SIZE,
              false,
              each -> listed.add(Answer.name(each.id(), each.due())),
              _ -> {});
      notes.addAll(page.notes());
      cursor = page.next();
    } while (cursor != null);
    return new Answer(Question.PENDING, at, written, listed, List.copyOf(notes));
  }

  private Answer export(List<String> lines) {
    List<String> notes = PendingWiring.export(ports, lines::add).run(null, null, _ -> {}).notes();
    List<JsonNode> all = lines.stream().map(Questions::parse).toList();
    Predicate<JsonNode> isSkip = line -> line.path("headers").has(HeaderNames.CANCEL);
    Set<String> skips =
        all.stream()
            .filter(isSkip)
            .map(line -> firstOf(line, Set.of()))
            .collect(Collectors.toSet());
    List<String> names =
        all.stream().filter(isSkip.negate()).map(line -> firstOf(line, skips)).toList();
    return new Answer(Question.EXPORT, at, written, names, notes);
  }

  /** Names the first message that a line of an export schedules. */
  private static String firstOf(JsonNode line, Set<String> skips) {
    String id = line.path("id").asText();
    Instant due = Instant.parse(line.path("until").asText());
    while (skips.contains(Answer.name(id, due))) {
      due = due.plus(DurationFormat.parse(line.path("every").asText()).orElseThrow());
    }
    return Answer.name(id, due);
  }

  private static JsonNode parse(String line) {
    try {
      return QueryJson.MAPPER.readTree(line);
    } catch (JsonProcessingException e) {
      throw new AssertionError("export has printed " + line, e);
    }
  }

  private Answer backlog() {
    BacklogReport report = PendingWiring.backlog(ports).report(at, Optional::empty);
    List<String> notes = new ArrayList<>(report.overdue().notes());
    Stream.of(
            report.lagError(),
            report.cancelWarning(),
            Objects.requireNonNull(report.promotion()).warning())
        .filter(Objects::nonNull)
        .forEach(notes::add);
    return new Answer(Question.BACKLOG, at, written, List.of(Long.toString(report.total())), notes);
  }

  private Answer cancel(String target, String id, List<PlannedMessage> subject) {
    ListCancelResult result =
        ChangeWiring.listCanceller(ports, target, Duration.ofMinutes(1), _ -> {})
            .cancel(streamOf(id), true);
    List<String> labels = result.results().stream().map(each -> each.result().label()).toList();
    return new Answer(Question.CANCEL, at, subject, labels, result.warnings());
  }

  private Answer send(
      Question question, List<PlannedMessage> subject, SendCondition condition, String lines) {
    var defaults = new OutgoingRecord("", null, null, null, null, null, List.of());
    var input =
        new SendInput.Lines(
            new SendInput.Bytes(() -> streamOf(lines), true),
            defaults,
            true,
            OptionalLong.empty(),
            Optional.of(condition),
            false);
    List<String> notes = new CopyOnWriteArrayList<>();
    DryRunResult result =
        Objects.requireNonNull(
            SendWiring.operation(ports, input, Optional.empty(), notes::add, _ -> {})
                .dryRun()
                .dryRun());
    result.errors().forEach(each -> notes.add(each.error()));
    return new Answer(question, at, subject, List.of(Long.toString(result.records())), notes);
  }

  private static InputStream streamOf(String text) {
    return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
  }
}
