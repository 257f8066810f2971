import { defineCommand, theSystem } from '../../../storage/consensus/command';
import type { WritableState } from '../../../storage/consensus/state/transaction';
import { projects } from '../../../access/projects/projects.table';
import type { RestartTurnEntity } from './turn.entity';
import { turnsRecorded } from './turns.events';
import { restartRounds, restartStops, restartTurns } from './turns.table';

export interface RecordTurns {
  readonly projectId: string;
  readonly app: string;
  /** The `modIndex` of the app's round when the node decided, or null if there was none. */
  readonly modIndex: number | null;
  readonly round: string;
  readonly turns: readonly Pick<RestartTurnEntity, 'holder' | 'summary'>[];
  readonly endedHolders: readonly string[];
  /** The summary of a stop that webhooks must announce. */
  readonly stop: string | null;
}

/** A read key can cause these rows, so their number is limited. */
export const maxTurnsPerProject = 2_000;
const maxAppsPerProject = 200;

/** Grants, stops and ends the turns of one app. A stale step is ignored, so two nodes never grant the same turn. */
export const recordTurns = defineCommand<RecordTurns, { readonly isRecorded: boolean }>({
  type: 'restarts.record-turns',
  version: 1,
  since: 9,
  requires: theSystem,
  isAudited: false,
  apply(state, { projectId, app, modIndex, round, turns, endedHolders, stop }, { index, at }) {
    const currentIndex = state.of(restartRounds).get(projectId, app)?.modIndex ?? null;
    if (!state.of(projects).get(projectId) || currentIndex !== modIndex) return { isRecorded: false };

    if (currentIndex === null) makeRoomForApp(state, projectId);
    state.of(restartRounds).put({ projectId, app, summary: round, modIndex: index });
    for (const holder of endedHolders)
      if (state.of(restartTurns).get(projectId, app, holder)) state.of(restartTurns).delete(projectId, app, holder);
    for (const { holder, summary } of turns)
      state.of(restartTurns).put({ projectId, app, holder, summary, modIndex: index });
    if (stop !== null) state.append(restartStops, { index, projectId, at, summary: stop });
    state.emit(turnsRecorded({ projectId, app }));
    return { isRecorded: true };
  },
  audit: ({ projectId }) => ({
    subject: { type: 'project', id: projectId, projectId },
    summary: 'Record the restart turns of an app',
  }),
});

/** Forgets the app whose restarts have been idle for the longest time. */
function makeRoomForApp(state: WritableState, projectId: string): void {
  const rounds = [...state.of(restartRounds).list('byProject', [projectId])];
  if (rounds.length < maxAppsPerProject) return;
  const { app } = rounds.reduce((oldest, round) => (round.modIndex < oldest.modIndex ? round : oldest));
  for (const { holder } of state.of(restartTurns).list('byApp', [projectId, app]))
    state.of(restartTurns).delete(projectId, app, holder);
  state.of(restartRounds).delete(projectId, app);
}
