package io.delayline.feature.requests.marker;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One page of a {@link MarkerRange}. Under a second's key, single markers precede the packs.
 *
 * @param next the rest of the range. Only its absence marks the end: any page may be empty.
 */
public record MarkerPage(
    Map<CancelMarker, MarkerState> markers, List<MarkerPack> packs, Optional<MarkerRange> next) {}
