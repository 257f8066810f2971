// Converts between the rows in the replicated state and the objects of the rules.
import type { StateView } from '../../../storage/consensus/state/state';
import { configs, configTombstones } from '../../../content/configs/tables/configs.table';
import { activeRolloutOf } from '../../../content/write-gate/rollout.rules';
import { type AppTurns, type CurrentValues, noTurns, type Round, type Turn, withoutReleased } from '../rule/turn.rules';
import type { RecordTurns } from './record-turns.command';
import { restartRounds, restartTurns } from './turns.table';

export interface AppName {
  readonly projectId: string;
  readonly app: string;
}

/** In cluster version 9, any change of its configs releases a stop, and its row stays until the app's next step. */
const keepsStopsSince = 10;

interface StoredRound extends Round {
  /** Set once a step in a later cluster version has deleted those rows. */
  readonly keepsStops?: true;
}

/** Rows are immutable, and each step reads all turns of its app. */
const parsedRows = new WeakMap<object, unknown>();

function parse<Summary>(row: { readonly summary: string }): Summary {
  if (!parsedRows.has(row)) parsedRows.set(row, JSON.parse(row.summary));
  return parsedRows.get(row) as Summary;
}

export const holderOf = ({ instance, client }: Turn): string => JSON.stringify([instance, client]);

export function currentValuesOf(state: StateView, projectId: string): CurrentValues {
  const lastIndexOf = (key: string): number | undefined =>
    (state.of(configs).get(projectId, key) ?? state.of(configTombstones).get(projectId, key))?.modIndex;
  const isRunning = (rollout: string, attempt: number): boolean => activeRolloutOf(state, rollout)?.attempt === attempt;
  return {
    changeOf(key, candidates) {
      const index = lastIndexOf(key);
      if (index === undefined) return undefined;
      const candidate = candidates.find((held) => held.key === key && isRunning(held.rollout, held.attempt));
      return candidate ? { key, index: candidate.attempt, rollout: candidate.rollout } : { key, index };
    },
    isCurrent: ({ key, index, rollout }) =>
      rollout === undefined ? lastIndexOf(key) === index : isRunning(rollout, index),
  };
}

/** Applies the halts and edits since the app's last step. Its rows follow with the next one. */
export function loadTurns(state: StateView, { projectId, app }: AppName): AppTurns {
  const row = state.of(restartRounds).get(projectId, app);
  if (!row) return noTurns;
  const round = parse<StoredRound>(row);
  const current = currentValuesOf(state, projectId);
  const turns = Array.from(state.of(restartTurns).list('byApp', [projectId, app]), parse<Turn>)
    .filter(({ stop, changes }) => round.keepsStops ?? (!stop || changes.every((change) => current.isCurrent(change))))
    .sort((a, b) => a.grantedAt - b.grantedAt);
  return withoutReleased({ turns, round }, current);
}

/** Returns the turns of each app of the project that has ever taken one. */
export const loadProjectTurns = (state: StateView, projectId: string): ReadonlyMap<string, AppTurns> =>
  new Map(
    Array.from(state.of(restartRounds).list('byProject', [projectId]), (row) => [row.app, loadTurns(state, row)]),
  );

/** `next` must derive from `loadTurns` on the same state. */
export function toPayload(state: StateView, { projectId, app }: AppName, next: AppTurns): RecordTurns {
  const rows = [...state.of(restartTurns).list('byApp', [projectId, app])];
  const stored = new Set(rows.map(parse<Turn>));
  const holders = new Set(next.turns.map(holderOf));
  const changed = next.turns.filter((turn) => !stored.has(turn));
  const round: StoredRound = state.clusterVersion >= keepsStopsSince ? { ...next.round, keepsStops: true } : next.round;
  return {
    projectId,
    app,
    modIndex: state.of(restartRounds).get(projectId, app)?.modIndex ?? null,
    round: JSON.stringify(round),
    turns: changed.map((turn) => ({ holder: holderOf(turn), summary: JSON.stringify(turn) })),
    endedHolders: rows.map(({ holder }) => holder).filter((holder) => !holders.has(holder)),
    stop: null,
  };
}

/** Returns whether the app's rows already have the payload's content. */
export const isStored = (state: StateView, { projectId, app, round, turns, endedHolders }: RecordTurns): boolean =>
  turns.length + endedHolders.length === 0 && state.of(restartRounds).get(projectId, app)?.summary === round;
