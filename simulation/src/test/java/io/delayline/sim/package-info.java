/**
 * Deterministic simulation of whole replicas: the production code runs against in-memory Kafka, SQS
 * and DynamoDB, in simulated time and under injected faults.
 *
 * <h2>How a run works</h2>
 *
 * <ol>
 *   <li>{@link EventScheduler} owns the clock, the event queue and a seeded random source. It runs
 *       one {@link SimThread} at a time, until that thread blocks. Computation takes no simulated
 *       time, and idle time is skipped.
 *   <li>{@link SimEnvironment} holds the services. Each {@link SimReplica} reaches them through its
 *       own ports, such as {@link SimDelayQueue}. {@link RemoteCallSimulator} splits a call into
 *       request, effect and response, so a fault or a crash can fall between any two.
 *   <li>{@link SimLedger} records every delivery in true time. A fault that may legitimately
 *       duplicate a record, such as a lost response, allows that record one duplicate.
 *   <li>{@link InvariantChecker} then verifies that no record was lost, altered, early, late or
 *       duplicated beyond its allowance, and that no work remains.
 * </ol>
 *
 * <p>{@link SimulationTest} derives the workload and the faults from a seed ({@link
 * RandomizedRun}). Most other tests script one race each as a {@link Scenario}. {@link
 * SafeguardMutationTest} disables each {@link Safeguard} to show that the checks can fail. A {@code
 * double} time is in seconds; a {@code long} time is in nanoseconds.
 *
 * <h2>Replaying a seed</h2>
 *
 * <p>A failing seed prints its violations and this command. The command prints the trace of up to
 * two affected records, or of all records if the seed passes:
 *
 * <pre>
 * mvn verify -pl service -am -Dtest=SimulationTest \
 *     -Dsurefire.failIfNoSpecifiedTests=false -Dsimulation.seed=42
 * </pre>
 *
 * <ul>
 *   <li>{@code -Dsimulation.first} and {@code -Dsimulation.seeds} set the first seed and the number
 *       of randomized runs. Add {@code -Dsimulation.seeds=0} to skip them during a replay.
 *   <li>{@code -Dsimulation.scenario.seeds=N} runs each scenario with seeds 0 to N-1. To replay a
 *       scenario, select its test with {@code -Dtest} and choose N above the failing seed.
 *   <li>{@code -Dsimulation.record=17} prints the trace of record r17 in a scenario.
 * </ul>
 *
 * <h2>Keeping runs reproducible</h2>
 *
 * <p>Replica code must take time, threads and randomness from {@code Host}, and must not depend on
 * identity hash order. A seed identifies a run only for one version of the code: an additional
 * event or random draw, or a reordered {@link FaultKind}, changes everything after it.
 */
@NullMarked
package io.delayline.sim;

import org.jspecify.annotations.NullMarked;
