// Draws the work that an app does, and the disturbances that have nothing to do with the change. All frequencies are
// assumptions. Do not adjust them to make a rule pass.
import type { Random } from '../random';

export const minute = 60_000;
export const rolloutMs = 30 * minute;

export const logUniform = (random: Random, low: number, high: number): number => low * (high / low) ** random.next();

export interface Disturbance {
  readonly at: number;
  readonly durationMs: number;
  /** Undefined if it hits every instance. */
  readonly slot?: number | undefined;
  readonly notFoundPerSecond?: number;
  readonly slowdown?: number;
  readonly stallShare?: number;
  /** The share of outgoing calls and of jobs that fail. */
  readonly dependencyErrorShare?: number;
}

export interface WorkPlan {
  readonly latencyMs: number;
  readonly refusedShare: number;
  readonly callsPerResponse: number;
  readonly callErrorShare: number;
  readonly jobsPerSecond: number;
  /** A bursty worker is busy at the start of each period. */
  readonly bursts: { readonly periodMs: number; readonly busyMs: number } | undefined;
  /** A balancer removes an instance whose probes have failed for this long. Undefined without probes. */
  readonly removalMs: number | undefined;
  /** Whether the probes fail during a severe incident. */
  readonly hasDeepProbes: boolean;
  /** Long-lived connections leave some instances without traffic for minutes. */
  readonly hasPinnedConnections: boolean;
  /** The agent restarts the service for each change. It is then slower, and speeds up linearly. */
  readonly coldStart: { readonly slowdown: number; readonly durationMs: number } | undefined;
  readonly disturbances: readonly Disturbance[];
}

export const drawWork = (size: number, isBehindAgent: boolean, random: Random): WorkPlan => ({
  latencyMs: logUniform(random, 2, 500),
  refusedShare: logUniform(random, 0.001, 0.3),
  callsPerResponse: random.happens(0.6) ? logUniform(random, 0.1, 3) : 0,
  callErrorShare: logUniform(random, 0.000_5, 0.05),
  jobsPerSecond: random.happens(0.25) ? logUniform(random, 0.02, 50) : 0,
  bursts: random.happens(0.5)
    ? { periodMs: logUniform(random, minute, 10 * minute), busyMs: random.between(10_000, minute) }
    : undefined,
  removalMs: random.happens(0.6) ? random.between(2_000, 30_000) : undefined,
  hasDeepProbes: random.happens(0.2),
  hasPinnedConnections: size > 1 && random.happens(0.15),
  coldStart:
    isBehindAgent && random.happens(0.6)
      ? { slowdown: logUniform(random, 2, 30), durationMs: random.between(10_000, 2 * minute) }
      : undefined,
  disturbances: drawDisturbances(size, random),
});

function drawDisturbances(size: number, random: Random): readonly Disturbance[] {
  const drawEpisodes = (probability: number, draw: () => Omit<Disturbance, 'at'>): Disturbance[] =>
    Array.from({ length: random.happens(probability) ? random.between(1, 3) : 0 }, () => ({
      at: random.between(-10 * minute, rolloutMs),
      ...draw(),
    }));
  const scanners = drawEpisodes(0.2, () => ({
    durationMs: logUniform(random, 10_000, 3 * minute),
    slot: random.happens(0.5) ? random.below(size) : undefined,
    notFoundPerSecond: logUniform(random, 1, 100),
  }));
  const noisyNeighbors = drawEpisodes(0.15, () => ({
    durationMs: logUniform(random, 30_000, 5 * minute),
    slot: random.below(size),
    slowdown: logUniform(random, 2, 10),
    stallShare: logUniform(random, 0.001, 0.1),
  }));
  const flakyDependencies = drawEpisodes(0.2, () => ({
    durationMs: logUniform(random, 5_000, 2 * minute),
    slowdown: logUniform(random, 1, 5),
    dependencyErrorShare: logUniform(random, 0.1, 1),
  }));
  return [...scanners, ...noisyNeighbors, ...flakyDependencies];
}
