import { setTimeout as delay } from 'node:timers/promises';
import { recoveryMs } from '../../../apps/server/src/safety/rollouts/evidence/recovery-window.rules';
import { eventually } from '../../support/common/eventually';
import { RolloutHolder } from '../../support/safety/rollout-holder';
import type { SeededBasics } from './basics';
import { open } from './change-requests';
import type { Seeder } from './seeder';
import { patch } from './value-changes';

interface Rollout {
  readonly state: string;
  readonly recovery: { readonly state: string } | null;
}

const untilRollout = ({ admin }: Seeder, id: string, isReached: (rollout: Rollout) => boolean): Promise<true> =>
  eventually(async (seen) => isReached(seen(await admin.call<Rollout>('GET', `/v1/rollouts/${id}`))));

/** Seeds two rollouts with ignored signals and stored evidence: one finished, and one halted and recovered. */
export async function seedRolloutEvidence(seeder: Seeder, { olga, anything }: SeededBasics) {
  const { admin } = seeder;
  const { id: projectId, apiKey } = await seeder.project('ferry');
  await seeder.grant(projectId, olga, 'viewer');

  const connect = (failuresWithChange: number): Promise<RolloutHolder[]> => {
    const failures = { with: failuresWithChange, without: 0, after: 0 };
    return Promise.all(['a', 'b'].map((instance) => RolloutHolder.connect(admin.url, apiKey, { instance, failures })));
  };
  const start = async (key: string, seconds: number, ignore: readonly string[]): Promise<string> => {
    await seeder.create(projectId, key, anything, { limit: 1 });
    const items = [patch(projectId, key, '/limit', 2)];
    const stages = [50, 100].map((percent) => ({ percent, seconds }));
    const { id, hash } = await open(admin, `Roll out ${key}`, { items, stages, ignore });
    await admin.call('POST', '/v1/rollouts', { requestId: id, hash });
    return id;
  };

  const working = await connect(0);
  const finished = await start('harmless', 4, ['refusals', 'latency']);
  await untilRollout(seeder, finished, ({ state }) => state === 'finished');
  await Promise.all(working.map((holder) => holder.leave()));

  const failing = await connect(10);
  const halted = await start('harmful', 30, ['latency']);
  await untilRollout(seeder, halted, ({ state }) => state === 'halted');
  await untilRollout(seeder, halted, ({ recovery }) => recovery?.state === 'recovered');
  // The instances must report until the evidence is stored, or they would count as gone.
  const disconnect = () => Promise.all(failing.map((holder) => holder.leave()));
  return { projectId, rollouts: [finished, halted], disconnect };
}

/** While a recovery is watched, the evidence is in memory and depends on the clock, so it could not be replayed. */
export async function untilRecoveriesEnd(lastHaltAtMs: number): Promise<void> {
  const storingMs = 5_000;
  await delay(Math.max(0, lastHaltAtMs + recoveryMs + storingMs - Date.now()));
}
