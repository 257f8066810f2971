// Draws changes without stages, for the same fleets and the same noise as the rollouts have.
import { Random } from '../../random';
import { logUniform, minute } from '../noise';
import { type AppPlan, drawFleet, drawPool, type Scenario } from '../scenario';

export const faults = [
  'outage',
  'crash-loop',
  'all-gone',
  'errors',
  'slowness',
  'late-outage',
  'pool-errors',
  'pool-crash',
  'group',
] as const;
/** Rare false alarms need larger samples. */
const kinds = [
  ...faults,
  'good',
  'good',
  'good',
  'good',
  'pool-good',
  'incident',
  'incident',
  'series',
  'good-series',
] as const;
export type Kind = (typeof kinds)[number];

export interface UnstagedScenario extends Scenario {
  readonly kind: Kind;
  /** The times of all changes. Only the one at `changedAt` causes a warm-up and any damage. */
  readonly changeTimes: readonly number[];
  readonly changedAt: number;
  /** When the change begins to take effect. */
  readonly effectAt: number;
  /** How old the reports are when the leader reads them. */
  readonly reportAgeMs: number;
}

const firstChangeAt = minute;

export function drawUnstaged(seed: number): UnstagedScenario {
  const kind = kinds[seed % kinds.length]!;
  const random = new Random(seed).fork().fork();
  const fleet = drawFleetFor(kind, seed, random);
  const changeTimes = [firstChangeAt];
  if (kind === 'series' || kind === 'good-series')
    while (changeTimes.length < 20) changeTimes.push(changeTimes.at(-1)! + random.between(1, 59) * 1_000);
  const changedAt = random.pick(changeTimes)!;
  return {
    ...fleet,
    kind,
    changeTimes,
    changedAt,
    effectAt: changedAt + (kind === 'late-outage' ? random.between(60, 540) * 1_000 : 0),
    reportAgeMs: random.below(5) * 1_000,
  };
}

function drawFleetFor(kind: Kind, seed: number, random: Random): Scenario {
  switch (kind) {
    case 'good':
    case 'good-series':
      return drawFleet(seed, 'good');
    case 'outage':
    case 'late-outage':
      return drawFleet(seed, 'outage');
    case 'slowness':
    case 'group':
      return drawFleet(seed, kind);
    case 'errors':
      return drawFleet(seed, 'agent-errors');
    case 'series':
      return drawFleet(seed, random.pick(['outage', 'agent-errors'] as const)!);
    case 'pool-good':
    case 'pool-errors':
    case 'pool-crash':
      return drawPool(seed, kind);
    case 'crash-loop':
    case 'all-gone': {
      const effect = kind === 'crash-loop' ? 'crash' : 'exit';
      return { ...drawFleet(seed, 'every-holder'), damage: { effect, delayMs: 0, hits: () => true } };
    }
    case 'incident': {
      // This draws a busy first app, but the change is harmless.
      const fleet = drawFleet(seed, 'outage');
      return { ...fleet, damage: undefined, apps: fleet.apps.with(0, withIncident(fleet.apps[0]!, random)) };
    }
  }
}

/** The incident begins before the change, and outlasts it. */
function withIncident(app: AppPlan, random: Random): AppPlan {
  const leadMs = logUniform(random, 15_000, 5 * minute);
  const durationMs = leadMs + logUniform(random, minute, 15 * minute);
  const errorShare = 0.3 + 0.7 * random.next();
  return { ...app, events: [...app.events, { kind: 'incident', at: firstChangeAt - leadMs, durationMs, errorShare }] };
}
