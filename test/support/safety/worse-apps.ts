import { healthWindows } from '../../../apps/server/src/safety/change-health/log/health.table';
import { recordWindow } from '../../../apps/server/src/safety/change-health/log/record-window.command';
import type { Failure, HealthWindow } from '../../../apps/server/src/safety/change-health/rule/window.rules';
import { ConsensusService } from '../../../apps/server/src/storage/consensus/consensus.service';
import type { TestProject, World } from '../node/world';

export interface UntestedWrite {
  readonly index: number;
  readonly keys: readonly string[];
}

/** Logs that the app `web` is failing after these changes, oldest first. The leader's own steps must be paused. */
export async function recordWorseApp(
  world: World,
  { id: projectId }: TestProject,
  writes: readonly UntestedWrite[],
  overrides: Partial<Failure> = {},
): Promise<void> {
  const consensus = world.app.get(ConsensusService, { strict: false });
  const { now } = consensus;
  const untested = writes.map((write) => ({ ...write, at: now }));
  const [first, lastChange] = [untested[0], untested.at(-1)];
  if (!first || !lastChange) throw new Error('A failure needs a change.');
  const suspects = writes.map(({ index }) => index).toReversed();
  const failure = { signal: 'responses', onsetAt: now, suspects, after: { all: 98, bad: 98 }, ...overrides };
  const window: HealthWindow = {
    id: first.index,
    startedAt: now,
    openedAt: now,
    watchesFrom: first.index,
    observedUntil: now,
    closedAt: null,
    lastChange,
    keys: [...new Set(writes.flatMap(({ keys }) => keys))].map((key) => ({ key, readers: [0] })),
    apps: [{ app: 'web', work: [], failures: [failure] }],
    gaps: [],
    lastGood: [{ app: 'web', index: first.index - 1, untested }],
  };
  await consensus.executeAsSystem(recordWindow, {
    projectId,
    modIndex: consensus.state.of(healthWindows).get(projectId)?.modIndex ?? null,
    latest: { state: 'open', summary: JSON.stringify(window) },
    closed: null,
    events: [],
  });
}
