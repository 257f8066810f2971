import { drawPlan } from '../operator';
import type { Observation, SetupName } from '../world';
import { openVirtualWorld } from './virtual-world';

/** Starts a rollout and kills the leader, which involves random IDs, ranks, delays and reconnections. */
async function play(setup: SetupName, seed: number): Promise<Observation> {
  const plan = {
    ...drawPlan(seed, setup),
    instanceCount: 3,
    startMs: 2_000,
    warmUpMs: 0,
    coldMs: 0,
    requiresStages: false,
  };
  const world = await openVirtualWorld(plan);
  try {
    const stages = [50, 100].map((percent) => ({ percent, seconds: 30 }));
    await world.perform({ kind: 'publish', key: 'checkout', edit: 'e1', effect: 'harmless', stages });
    await world.advance(20_000);
    await world.perform({ kind: 'change-leader' });
    await world.advance(60_000);
    return await world.observe();
  } finally {
    await world.close();
  }
}

describe('the virtual world', () => {
  it.each(['agent-pool', 'starter'] as const)('repeats a day of %s exactly from its seed', async (setup) => {
    const first = await play(setup, 23);

    expect(first.truth.requests.some(({ edits }) => edits.includes('e1'))).toBe(true);
    expect(await play(setup, 23)).toEqual(first);
    expect(await play(setup, 24)).not.toEqual(first);
  });
});
