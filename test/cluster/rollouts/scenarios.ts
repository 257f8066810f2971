import { setTimeout as wait } from 'node:timers/promises';
import type { RolloutDto } from '../../../apps/server/src/safety/rollouts/api/rollouts.dto';
import type { Random } from '../../sim/random';
import { codeOf, type NodeResponse, replyText } from '../clients/request';
import { hasEnded, type Rollout } from '../clients/rollout';
import type { Fleet } from './fleet';
import type { StagedProject, Value } from './staged-project';

export const scenarios = [
  'good',
  'rejected',
  'rejection-races-finish',
  'halt-races-finish',
  'halt-races-manual-finish',
  'emergency',
] as const;
export type Scenario = (typeof scenarios)[number];

/** The outcome that a rollout must have, given the responses that the clients received. */
interface Expectation {
  /** Undefined if a race may go either way. */
  readonly state?: 'finished' | 'halted';
  /** A part of the reason, if it halts. */
  readonly reason?: string;
  /** When a rejection or an emergency was acknowledged. The rollout must not finish after that. */
  readonly acknowledgedAt?: number;
}

export interface PlayedRollout {
  readonly id: string;
  readonly key: string;
  readonly scenario: Scenario;
  readonly expected: Expectation;
  readonly ended: RolloutDto;
}

export interface Players {
  readonly staged: StagedProject;
  readonly fleet: Fleet;
  readonly random: Random;
}

export const stages = [10, 50, 100].map((percent) => ({ percent, seconds: 1 }));
/** The leader finishes a rollout up to this long after its last stage: one report interval and one round of its tasks. */
const finishWindowMs = 1_000;

/** Rolls out a candidate for the config, interferes as the scenario says, and waits for the end. */
export async function play(scenario: Scenario, key: string, players: Players): Promise<PlayedRollout> {
  const { staged, fleet, random } = players;
  if (scenario === 'rejected') random.pick(fleet.services)?.config.validate(key, () => false);
  const rollout = await staged.start(key, stages);
  const expected = await interfere(scenario, rollout, key, players);
  return { id: rollout.id, key, scenario, expected, ended: await rollout.untilEnded() };
}

async function interfere(scenario: Scenario, rollout: Rollout, key: string, players: Players): Promise<Expectation> {
  const { id } = rollout;
  const { staged, random } = players;
  const halt = async (): Promise<Expectation> => {
    const isAccepted = wasInTime(await staged.send('POST', `/v1/rollouts/${id}/halt`, { note: 'Stop it.' }));
    return isAccepted ? { state: 'halted', reason: 'Stop it.' } : { state: 'finished' };
  };
  switch (scenario) {
    case 'good':
      return { state: 'finished' };
    case 'rejected':
      // No app has ten instances, so a stage cannot pass without the instance that rejects.
      return { state: 'halted', reason: 'the validator returned false' };
    case 'rejection-races-finish': {
      // The library does not reveal when a rejection is acknowledged, so this one is sent directly.
      const attempt = (await untilAboutToFinish(rollout, random)).events[0]?.index;
      const report = { app: 'shop', instance: 'shop-0', client: 'late', rollout: id, attempt };
      const body = { ...report, status: 'rejected', reason: 'Too slow.' };
      requireStatus(await staged.send('POST', '/v1/watch/health', body, { 'x-api-key': staged.project.apiKey }), 204);
      return { reason: 'Too slow.', acknowledgedAt: Date.now() };
    }
    case 'halt-races-finish':
      await untilAboutToFinish(rollout, random);
      return halt();
    case 'halt-races-manual-finish': {
      await wait(random.below(2_000));
      const finishing = staged.send('POST', `/v1/rollouts/${id}/finish`, {}).then(wasInTime);
      const [expected] = await Promise.all([wait(random.below(60)).then(halt), finishing]);
      return expected;
    }
    case 'emergency': {
      await (random.happens(0.5) ? wait(random.below(3_000)) : untilAboutToFinish(rollout, random));
      const body = { content: { origin: 'emergency' } satisfies Value, emergency: 'The shop is down.' };
      requireStatus(await staged.send('PUT', `${staged.configsPath}/${key}`, body, { 'if-match': '*' }), 200);
      return { reason: 'emergency', acknowledgedAt: Date.now() };
    }
  }
}

async function untilAboutToFinish(rollout: Rollout, random: Random): Promise<RolloutDto> {
  const state = await rollout.until('is in its last stage', (it) => it.stage === stages.length || hasEnded(it));
  await wait(Math.max(0, Date.parse(state.stageEndsAt) + random.below(finishWindowMs) - Date.now()));
  return state;
}

/** Returns false if the action was refused because the rollout had ended. */
function wasInTime(response: NodeResponse): boolean {
  if (codeOf(response) === 'rollout-not-ready') return false;
  requireStatus(response, 200);
  return true;
}

function requireStatus(response: NodeResponse, status: number): void {
  if (response.status !== status) throw new Error(`expected status ${status}, got ${replyText(response)}`);
}
