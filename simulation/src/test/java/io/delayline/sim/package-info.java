/**
 * Deterministic simulation of whole replicas: the production code runs against in-memory Kafka, SQS
 * and DynamoDB, in simulated time and under injected faults.
 *
 * <h2>Packages</h2>
 *
 * <ul>
 *   <li>{@code harness} is the simulator: its engine, fakes, faults, workloads and oracles.
 *   <li>{@code relay} and {@code feature} have the scripted scenarios, arranged like the product.
 *   <li>{@code combined} has the runs that a seed generates.
 *   <li>{@code recovery} damages an installation and recovers it.
 *   <li>{@code explore} is the command that tries new seeds.
 * </ul>
 *
 * <h2>How a run works</h2>
 *
 * <ol>
 *   <li>{@code EventScheduler} owns the clock, the event queue and a seeded random source. It runs
 *       one {@code SimThread} at a time, until that thread blocks. Computation takes no simulated
 *       time, and idle time is skipped.
 *   <li>{@code SimEnvironment} holds the services. Each {@code SimReplica} reaches them through its
 *       own ports, such as {@code SimDelayQueue}, or for the table through the real adapters and a
 *       {@code SimDynamoClient}. {@code RemoteCallSimulator} splits a call into request, effect and
 *       response, so a fault or a crash can fall between any two.
 *   <li>{@code SimLedger} records every delivery in true time. A fault that may legitimately
 *       duplicate a record, such as a lost response, allows that record one duplicate.
 *   <li>{@code InvariantChecker} then verifies that no record was lost, altered, early or
 *       duplicated beyond its allowance, and that no work remains. {@code DeliveryDeadlines}
 *       verifies that none was late. {@code Guarantees} holds the bounds.
 * </ol>
 *
 * <p>{@code CombinedSimulationTest} derives the features, the workload and the faults from a seed.
 * Most other tests script one race each as a {@code Scenario}. {@code SafeguardMutationTest}
 * disables each {@code Safeguard} to show that the checks can fail. A {@code double} time is in
 * seconds; a {@code long} time is in nanoseconds.
 *
 * <h2>Exploring and replaying seeds</h2>
 *
 * <p>Tests take their seeds from {@code Seeds}: fixed ones in a build, and new ones in {@code
 * simulation/explore}, which finds the test classes of the other packages. For a failure, it prints
 * the command that replays it. Add {@code --trace 17} to see each step of record r17:
 *
 * <pre>
 * simulation/explore --minutes 10
 * simulation/explore --seed 42 CombinedSimulationTest --trace 17
 * </pre>
 *
 * <p>To replay in a debugger, run the test with {@code -Dsimulation.seed=42}.
 *
 * <h2>Keeping runs reproducible</h2>
 *
 * <p>Replica code must take time, threads and randomness from {@code Host}, and must not depend on
 * identity hash order. A seed identifies a run only for one version of the code: an additional
 * event or random draw, or a reordered {@code FaultKind}, changes everything after it.
 */
@NullMarked
package io.delayline.sim;

import org.jspecify.annotations.NullMarked;
