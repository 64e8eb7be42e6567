package io.delayline.ops.console;

import io.delayline.ops.action.change.ChangeResult;
import io.delayline.ops.fact.id.TypingMistakes;
import io.delayline.ops.fact.series.SeriesPage;
import io.delayline.ops.fact.series.SeriesQuery;
import io.delayline.ops.fact.series.SeriesView;
import io.delayline.ops.wiring.ChangeWiring;
import io.delayline.ops.wiring.InstallationPorts;
import io.delayline.ops.wiring.SeriesWiring;
import io.javalin.http.NotFoundResponse;
import java.util.Set;

/** The operations of the Series view. */
record SeriesApi(InstallationPorts ports, ConsoleAuditLog changes) {
  private static final int OCCURRENCES = 10;

  SeriesPage list(ApiRequest request) {
    String show = request.optional("show").orElse("running");
    if (!Set.of("running", "overdue").contains(show)) {
      throw new IllegalArgumentException("The parameter 'show' must be running or overdue.");
    }
    int limit = request.pageSize();
    return SeriesWiring.query(ports)
        .page(request.optional("topic"), show.equals("overdue"), request.cursor(), limit);
  }

  SeriesView show(ApiRequest request) {
    String topic = request.required("topic");
    String id = request.required("id");
    return SeriesWiring.ids(ports)
        .latestSeries(topic, id)
        .map(series -> SeriesWiring.query(ports).view(series, OCCURRENCES))
        .orElseThrow(() -> notFound(request));
  }

  private NotFoundResponse notFound(ApiRequest request) {
    String problems =
        String.join(
            " ",
            TypingMistakes.in(ports.cluster(), request.required("topic"), request.required("id")));
    return new NotFoundResponse((problems + " " + SeriesQuery.NOT_FOUND).strip());
  }

  ChangeResult stop(ApiRequest request) {
    request.allowOnly("topic", "id");
    return changes.run(
        "stop",
        request,
        () -> {
          String topic = request.required("topic");
          String id = request.required("id");
          return ChangeWiring.service(ports, MessageApi.DECISION_TIMEOUT, _ -> {})
              .stopSeries(topic, id);
        });
  }
}
