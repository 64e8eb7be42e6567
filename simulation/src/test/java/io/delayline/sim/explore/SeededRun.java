package io.delayline.sim.explore;

/** The unit of work: one test method with one seed. */
record SeededRun(TestMethod method, long seed) {}
