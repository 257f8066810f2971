import { mkdtempSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { Random } from '../sim/random';
import { eventually } from '../support/common/eventually';
import { fastDirectory } from '../support/postgres/postgres-directory';
import { writeMutatedBuild } from './builds/build-mutations';
import { withReplicas } from './database-engine/with-replicas';
import { Nemesis } from './nemesis/nemesis';
import type { Fault } from './nemesis/schedule';
import { type ClusterOfProcesses, withCluster } from './processes/cluster-of-processes';
import { Fleet } from './rollouts/fleet';
import { checkRollouts } from './rollouts/rollout-checker';
import { rolloutMutations } from './rollouts/rollout-mutations';
import { play, type PlayedRollout, type Players, type Scenario, scenarios } from './rollouts/scenarios';
import { StagedProject } from './rollouts/staged-project';
import { sampleBySeed, seed } from './seed';
import { hangTimeoutMs } from './timeout';

/** How many times each sampled fault is injected. */
const runs = Number(process.env.CLUSTER_RUNS ?? 1);
const variables = { REQUEST_TIMEOUT: '5s' };
/** Rollouts start at random times within this window, so that a fault meets them in different stages. */
const startWindowMs = 5_000;

type Disruption = readonly [fault: Fault, victim: 'leader' | 'follower'];

const processFaults: readonly Disruption[] = [
  ['kill', 'leader'],
  ['kill', 'follower'],
];

async function withFleet(cluster: ClusterOfProcesses, work: (players: Players) => Promise<void>): Promise<void> {
  const staged = await StagedProject.create(cluster);
  const fleet = await Fleet.start(staged);
  try {
    await work({ staged, fleet, random: new Random(seed) });
  } finally {
    await fleet.stop();
  }
}

/** Plays the scenarios concurrently, each with a new config. */
async function playAll(name: string, mix: readonly Scenario[], players: Players, alongside?: () => Promise<void>) {
  const plans = mix.map((scenario, n) => ({
    scenario,
    key: `${name}.${n}.${scenario}`,
    random: players.random.fork(),
  }));
  for (const { key } of plans) await players.staged.createConfig(key);
  const playing = plans.map(async ({ scenario, key, random }) => {
    await wait(random.below(startWindowMs));
    return play(scenario, key, { ...players, random });
  });
  const [played] = await Promise.all([Promise.all(playing), alongside?.()]);
  return played;
}

async function disrupt(cluster: ClusterOfProcesses, [fault, victim]: Disruption, random: Random): Promise<void> {
  await wait(random.between(startWindowMs - 1_000, startWindowMs + 2_000));
  const node = victim === 'leader' ? await cluster.leader() : random.pick(await cluster.followers());
  const victims = [cluster.nodes.indexOf(node!)];
  await new Nemesis(cluster).run([{ atMs: 0, fault, victims, durationMs: random.between(2_000, 5_000) }]);
  await cluster.heal();
}

/**
 * Injects one fault per round. Rollouts wait while a node is unreachable or has just started, so none would advance
 * under a continuous schedule of faults.
 */
const runUnderFaults = (cluster: ClusterOfProcesses, disruptions: readonly Disruption[]): Promise<void> =>
  withFleet(cluster, async (players) => {
    const { staged, fleet, random } = players;
    const all: PlayedRollout[] = [];
    const rounds = Array.from({ length: runs }, () => random.shuffle(sampleBySeed(disruptions, 2))).flat();
    for (const [round, disruption] of rounds.entries()) {
      const name = `${round}.${disruption.join('-')}`;
      const faultRandom = random.fork();
      const mix = [...scenarios, ...scenarios];
      const played = await playAll(name, mix, players, () => disrupt(cluster, disruption, faultRandom));
      expect({ seed, violations: await checkRollouts(staged, fleet, played) }).toEqual({ seed, violations: [] });
      all.push(...played);
    }
    const outcomes: Record<string, number> = {};
    for (const name of all.map(({ scenario, ended }) => `${scenario}: ${ended.state}`).sort())
      outcomes[name] = (outcomes[name] ?? 0) + 1;
    const distinctUses = new Set(fleet.uses.map(({ key, instance }) => `${key} ${instance}`)).size;
    console.log(`seed ${seed}: ${fleet.uses.length - distinctUses} of ${distinctUses} candidates retaken`, outcomes);
    // The checks above mean nothing unless the fleet has observed candidates and cache files.
    const good = all.filter(({ scenario }) => scenario === 'good');
    expect(good.filter(({ key }) => !fleet.uses.some((use) => use.key === key))).toEqual([]);
    await eventually('the cache files contain the finished rollouts', () =>
      good.every(({ key }) => fleet.cached.get(key)?.has('candidate')),
    );
  });

describe('rollouts that race with halts, rejections and emergencies', () => {
  const timeoutMs = 2 * hangTimeoutMs * runs;

  const runByFaults = {
    'Raft nodes are killed or partitioned': () =>
      withCluster({ size: 3, variables }, (cluster) =>
        runUnderFaults(cluster, [...processFaults, ['cut', 'leader'], ['cut', 'follower']]),
      ),
    'replicas are killed or cut off from their shared database': () =>
      withReplicas(
        (cluster) =>
          runUnderFaults(cluster, [...processFaults, ['database-crash', 'leader'], ['database-crash', 'follower']]),
        { variables },
      ),
  };

  it.each(sampleBySeed(Object.entries(runByFaults)))(
    'keep their guarantees while %s',
    (_faults, run) => run(),
    timeoutMs,
  );

  describe('in a build that breaks a guarantee', () => {
    let directory: string;
    beforeAll(() => void (directory = mkdtempSync(join(fastDirectory(), 'config-guardian-builds-'))));
    afterAll(() => rmSync(directory, { recursive: true, force: true }));

    it.each(rolloutMutations)('are caught by the checker: $name', ({ scenario, expectedViolation, ...mutation }) => {
      const entry = writeMutatedBuild(directory, mutation);
      return withCluster({ size: 1, entryOf: () => entry }, (cluster) =>
        withFleet(cluster, async (players) => {
          let round = 0;
          // A race reaches the mutated line only if it is won.
          await eventually(expectedViolation, async (seen) => {
            const played = await playAll(String(round++), [scenario], players);
            const violations = seen(await checkRollouts(players.staged, players.fleet, played));
            return violations.some((violation) => violation.includes(expectedViolation));
          });
        }),
      );
    });
  });
});
