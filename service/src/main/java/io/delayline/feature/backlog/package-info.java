/**
 * Counts waiting records by due minute, at intake. Counting the rows instead would cost as much as
 * reading them, and sampling would miss bursts. A crash loses the counts that are not yet written.
 */
@NullMarked
package io.delayline.feature.backlog;

import org.jspecify.annotations.NullMarked;
