/**
 * Runs series. A series is a chain of occurrences, of which only the next one is stored, and its
 * definition is a request in the id index.
 *
 * <p>In intake, {@link Redefinition} applies a definition, move or stop to the other records of its
 * id, and {@link DefinitionWriter} stores a definition. In the drain, {@link OccurrenceHandler}
 * claims each occurrence and sends its successor. {@link SeriesSweep} finds the series whose
 * occurrence was lost.
 */
@NullMarked
package io.delayline.feature.requests.series;

import org.jspecify.annotations.NullMarked;
