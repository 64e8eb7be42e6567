package io.delayline.ops.recovery;

import io.delayline.config.Config;
import io.delayline.feature.journal.JournalStore;
import io.delayline.model.PrintableText;
import io.delayline.model.ServiceUnavailableException;
import io.delayline.ops.action.setup.AwsSetup;
import io.delayline.ops.fact.settings.SettingsJournal;
import io.delayline.ops.source.table.BulkRetrier;
import io.delayline.ops.source.table.Table;
import io.delayline.runtime.ConfigurationException;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables that a recovery reads. Each of their calls succeeds or throws, after long retries.
 *
 * @param own empty if the installation's table does not exist
 * @param copy the restored copy, unless there is none or it is the installation's table
 * @param ownIsCopy whether the installation's table is itself a restored copy
 */
public record RecoveryTables(Optional<Table> own, Optional<Table> copy, boolean ownIsCopy) {

  /**
   * Opens the tables that exist.
   *
   * @param tables returns a table by its name
   * @param restored the name of the copy, if the operator has given one
   */
  public static RecoveryTables find(
      Config shell, Function<String, Table> tables, Optional<String> restored) {
    String name = shell.parking().table();
    Optional<Table> copy = restored.map(each -> openCopy(tables.apply(each), each));
    Optional<Table> own =
        AwsSetup.missing(shell).contains("table " + name)
            ? Optional.empty()
            : Optional.of(open(tables.apply(name)));
    boolean ownIsCopy =
        restored
            .map(name::equals)
            .orElseGet(() -> own.isPresent() && new RecoveredInstallation(shell).isTableRestored());
    return new RecoveryTables(own, copy.filter(_ -> !ownIsCopy), ownIsCopy);
  }

  /** Opens a table with the same long retries that its calls get. */
  static Table open(Table table) {
    Table patient = table.outlastingOutages();
    var _ = BulkRetrier.SHARED.get(patient::stores);
    return patient;
  }

  private static Table openCopy(Table table, String name) {
    try {
      return open(table);
    } catch (ConfigurationException | ServiceUnavailableException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new ConfigurationException(
          "The copy %s cannot be read. Check --restored-table, that the restore has finished, and your permissions on the copy. The cause: %s"
              .formatted(PrintableText.quoted(name), cause.getMessage()),
          e);
    }
  }

  /** Reads the settings that the replicas have had. */
  public SettingsJournal readSettings(Instant damagedAt) {
    return SettingsJournal.merge(
        own.filter(_ -> !ownIsCopy).map(RecoveryTables::journal),
        (ownIsCopy ? own : copy).map(RecoveryTables::journal),
        damagedAt);
  }

  List<JournalStore> journals() {
    return Stream.concat(own.stream(), copy.stream()).map(RecoveryTables::journal).toList();
  }

  private static JournalStore journal(Table table) {
    return table.stores().journal();
  }
}
