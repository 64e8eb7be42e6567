package io.delayline.ops.fact.series;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Series that have not ended, sorted by target and id.
 *
 * @param next the cursor of the following page; null on the last one. A filtered page can be short
 *     or empty although more follow.
 */
public record SeriesPage(List<SeriesView> series, @Nullable String next) {}
