// Draws an app that restarts in turns, and its changes. All frequencies here are assumptions, not measurements.
import { Random } from '../../random';
import { logUniform, minute } from '../noise';

const kinds = ['turns-good', 'turns-series', 'turns-bad', 'turns-staged-good', 'turns-staged-bad'] as const;

export interface TurnScenario {
  readonly seed: number;
  readonly kind: (typeof kinds)[number];
  readonly size: number;
  readonly maxUnavailable: string;
  /** Whether each process exits in order to restart, as a Spring application does. */
  readonly exits: boolean;
  /** Whether a process that has exited comes back under its name. */
  readonly keepsNames: boolean;
  /** The mean time from the start of a service until it is healthy. */
  readonly startMs: number;
  /** The time until the supervisor starts a process again. */
  readonly supervisorMs: number;
  /** The share of the requests whose response is lost, although a node has handled them. */
  readonly lostShare: number;
  /** The mean time between the elections of a new leader. */
  readonly leaderLifeMs: number;
}

export const isStaged = ({ kind }: TurnScenario): boolean => kind.startsWith('turns-staged');
export const isBad = ({ kind }: TurnScenario): boolean => kind.endsWith('bad');

export function drawTurns(seed: number): TurnScenario {
  const random = new Random(seed).fork();
  const kind = kinds[seed % kinds.length]!;
  return {
    seed,
    kind,
    size: Math.round(logUniform(random, 2, 60)),
    maxUnavailable: random.pick(['25%', '25%', '10%', '1', '3'])!,
    exits: random.happens(0.3),
    // A stage picks instances by name.
    keepsNames: kind.startsWith('turns-staged') || random.happens(0.5),
    startMs: logUniform(random, 1_000, 1.5 * minute),
    supervisorMs: logUniform(random, 100, 20_000),
    lostShare: random.happens(0.5) ? 0.1 : 0,
    leaderLifeMs: random.happens(0.5) ? 2 * minute : Infinity,
  };
}
