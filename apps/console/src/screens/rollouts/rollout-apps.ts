import { formatApp } from '@config-guardian/values';
import type { Assessment, EvidenceRow, Rollout } from '../../api/rollouts';
import { describeApp } from '../../ui/app-names';
import type { Tone } from '../../ui/status-badge';

export type AppInstances = Rollout['apps'][number];

/** Everything that a rollout knows about one app. */
export interface RolloutApp {
  readonly id: string;
  readonly name: string;
  readonly status: readonly [label: string, tone: Tone];
  /** Missing if the rollout ended before any app had reported counts. */
  readonly assessment: Assessment | undefined;
  readonly instances: AppInstances | undefined;
  readonly rows: readonly EvidenceRow[];
}

/** The most urgent first. Missing evidence is gray, so that it never looks like success. */
const statuses = {
  worse: ['Worse with the change', 'orange'],
  lost: ['Instances failed', 'orange'],
  'failing-anyway': ['Also failing without it', 'orange'],
  // The badge stands next to the rollout's counts, so it describes those. The verdict names the apps that fail now.
  'good-earlier': ['Worked in the rollout', 'gray'],
  'not-measured': ['Not measured', 'gray'],
  'few-responses': ['Too little data', 'gray'],
  good: ['Working well', 'green'],
  unread: ['Change not read', 'gray'],
  pending: ['No data', 'gray'],
} as const satisfies Record<Assessment['code'] | 'good-earlier', RolloutApp['status']>;

type StatusCode = keyof typeof statuses;

export const isInTrouble = ({ state }: AppInstances['instances'][number]): boolean =>
  state === 'rejected' || state === 'silent';

/**
 * Joins the assessments, evidence and instances by app, with the worst app first. `failingApps` may have begun to fail
 * after the rollout collected its evidence.
 */
export function listRolloutApps(rollout: Rollout, failingApps: readonly string[]): readonly RolloutApp[] {
  const { state, apps, assessments, evidence } = rollout;
  // The evidence is sorted by importance, which decides between apps with the same status.
  const located = new Map([...evidence, ...assessments, ...apps].map((each) => [formatApp(each), each]));
  const ranked = Array.from(located).flatMap(([id, location]) => {
    const isThisApp = (each: typeof location): boolean => formatApp(each) === id;
    const assessment = assessments.find(isThisApp);
    const instances = apps.find(isThisApp);
    if (!assessment && !instances) return [];
    const assessed = assessment?.code ?? (instances?.instances.some(isInTrouble) ? 'lost' : 'pending');
    const code: StatusCode = assessed === 'good' && failingApps.includes(id) ? 'good-earlier' : assessed;
    const [label, tone] = statuses[code];
    const causedHalt = state === 'halted' && (code === 'worse' || code === 'lost');
    const status = [label, causedHalt ? 'red' : tone] as const;
    const app = { id, name: describeApp(location), status, assessment, instances, rows: evidence.filter(isThisApp) };
    return { app, rank: Object.keys(statuses).indexOf(code) };
  });
  return ranked.toSorted((a, b) => a.rank - b.rank).map(({ app }) => app);
}
