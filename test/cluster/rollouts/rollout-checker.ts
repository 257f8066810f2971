import { setTimeout as wait } from 'node:timers/promises';
import { readEvents, readHistories } from '../change-requests/config-history';
import type { CandidateUse, Fleet } from './fleet';
import { type PlayedRollout, stages } from './scenarios';
import type { StagedProject, Value } from './staged-project';

interface Step {
  readonly index: number;
  readonly type: string;
  readonly stage: number;
  readonly apps: readonly { readonly app: string; readonly picked: readonly { readonly instance: string }[] }[];
}

/** Longer than a client needs to reconnect, and shorter than the minute after which it drops a candidate by itself. */
const settleTimeoutMs = 30_000;

/** Returns the violations of the guarantees of rollouts that have ended. The cluster must be healthy. */
export async function checkRollouts(
  staged: StagedProject,
  fleet: Fleet,
  played: readonly PlayedRollout[],
): Promise<readonly string[]> {
  const { cluster, project } = staged;
  await cluster.waitForConvergence();
  const keys = played.map(({ key }) => key);
  const histories = await readHistories(cluster.admin, project.projectId, keys);
  const settledBy = performance.now() + settleTimeoutMs;
  const violations: string[] = [];
  for (const rollout of played) {
    const { id, key } = rollout;
    const history = (histories[key] as readonly Value[]).map(({ origin }) => origin);
    const deviating = (): readonly string[] => fleet.deviatingFrom(key, history.at(-1));
    while (deviating().length > 0 && performance.now() < settledBy) await wait(50);
    const steps = await readSteps(staged, id);
    const found = [
      ...checkEnd(rollout, steps),
      ...checkPublication(rollout, history, await readEvents(cluster.admin, id)),
      ...fleet.uses.filter((use) => use.key === key).flatMap((use) => checkUse(use, steps) ?? []),
      ...deviating().map((instance) => `${instance} does not use the published value after the end`),
      ...[...(fleet.cached.get(key) ?? [])]
        .filter((origin) => !history.includes(origin))
        .map((origin) => `a cache file contained the ${origin} value, which was never published`),
    ];
    violations.push(...found.map((violation) => `${key} (${id}): ${violation}`));
  }
  return violations;
}

/** The API does not show the picks of earlier stages, so this reads them from a node's database. */
async function readSteps({ cluster }: StagedProject, id: string): Promise<readonly Step[]> {
  const sql = `SELECT index::float8, type, stage, apps::json FROM rollout_events WHERE request_id = '${id}' ORDER BY index`;
  return (await cluster.nodes[0]!.query(sql)) as unknown as readonly Step[];
}

function* checkEnd({ expected, ended }: PlayedRollout, steps: readonly Step[]): Iterable<string> {
  const { state, reason, events } = ended;
  if (state !== (expected.state ?? state)) yield `it must be ${expected.state}, but is ${state}: ${reason}`;
  else if (state === 'halted' && !reason?.includes(expected.reason ?? ''))
    yield `it halted for another reason: ${reason}`;
  const types = steps.map(({ type }) => type).join();
  if (!new RegExp(`^started(,advanced){0,${stages.length - 1}},${state}$`).test(types)) yield `its steps are ${types}`;
  const finishedAt = Date.parse(events.find(({ type }) => type === 'finished')?.at ?? '');
  if (finishedAt > (expected.acknowledgedAt ?? Infinity)) yield 'it finished after an acknowledged objection';
}

function* checkPublication(
  { scenario, ended: { state } }: PlayedRollout,
  history: readonly string[],
  requestEvents: readonly string[],
): Iterable<string> {
  const finishes = state === 'finished' ? ['candidate'] : [];
  const expected = ['initial', ...finishes, ...(scenario === 'emergency' ? ['emergency'] : [])];
  if (history.join() !== expected.join()) yield `it is ${state}, but the config's versions are ${history.join()}`;
  const publications = requestEvents.filter((type) => type === 'published').length;
  if (publications !== finishes.length) yield `it is ${state}, but its request was published ${publications} times`;
}

/** Checks that the log had picked the instance at the index which it had reached. The fleet never changes. */
function checkUse({ app, instance, index }: CandidateUse, steps: readonly Step[]): string | undefined {
  const step = steps.findLast((candidate) => candidate.index <= index);
  if (step?.type !== 'started' && step?.type !== 'advanced')
    return `${instance} took the candidate at index ${index}, when the rollout was not running`;
  if (step.apps.some((it) => it.app === app && it.picked.some((picked) => picked.instance === instance)))
    return undefined;
  return step.stage === stages.length
    ? undefined
    : `${instance} was not picked in stage ${step.stage}, but used the candidate`;
}
