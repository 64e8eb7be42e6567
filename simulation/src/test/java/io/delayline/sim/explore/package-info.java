/**
 * The command {@code simulation/explore}. An {@link Exploration} takes each {@link SeededRun} from
 * a {@link RunSchedule}, has a {@link WorkerProcess} execute it, and passes the result to the
 * {@link ExplorationReport} and the {@link BranchCounter}.
 */
@NullMarked
package io.delayline.sim.explore;

import org.jspecify.annotations.NullMarked;
