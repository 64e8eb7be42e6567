package io.delayline.ops.cli;

import io.delayline.model.PrintableText;
import io.delayline.ops.cli.EffectiveSettings.Setting;
import io.delayline.runtime.ConfigurationException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code delayline config}: prints the effective settings. */
@Command(
    name = "config",
    description =
        "Prints every setting with its value and its source, and hides secrets. These are the"
            + " settings of this shell or of the local environment; it connects to nothing.%n",
    footer =
        """

        Options override variables, which override the --config file. If none of them
        names an installation, commands use the running local environment. --bootstrap
        selects one of several.

        Example: delayline config --config production.env

        Exit codes: 0 valid settings, 1 invalid settings, 2 invalid usage.\
        """)
final class ConfigCommand implements Callable<Integer> {
  private static final int MAX_TEXT = 2_000;

  @Mixin private QueryResultPrinter output = new QueryResultPrinter();
  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  record ConfigReport(List<Setting> settings, List<String> problems) {}

  @Override
  public Integer call() {
    List<Setting> settings = connection.effectiveSettings().all();
    List<String> problems = problems();
    output.print(new ConfigReport(settings, problems), table(settings));
    problems.forEach(problem -> System.err.println(PrintableText.sanitize(problem, MAX_TEXT)));
    return problems.isEmpty() ? 0 : 1;
  }

  private List<String> problems() {
    try (var _ = connection.open()) {
      return List.of();
    } catch (ConfigurationException e) {
      return e.problems();
    }
  }

  private static List<String> table(List<Setting> settings) {
    int nameWidth = settings.stream().mapToInt(each -> each.name().length()).max().orElse(1);
    int sourceWidth = settings.stream().mapToInt(each -> each.source().length()).max().orElse(1);
    String row = "%-" + nameWidth + "s  %-" + sourceWidth + "s  %s";
    return settings.stream()
        .map(each ->
            row.formatted(
                each.name(), each.source(), Objects.requireNonNullElse(each.value(), "(hidden)")))
        .map(line -> PrintableText.sanitize(line, MAX_TEXT))
        .toList();
  }
}
