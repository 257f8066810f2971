// Names what a finished rollout has not shown to be safe. The API and webhooks both return these sentences.
import { listNames } from '../../../common/problems/list-names';
import { nameOf } from './evidence.rules';
import type { AppProgress, ExpectedSignal } from './progress.rules';

export const untriedCodes = [
  'lost',
  'unhealthy',
  'unread',
  'short-lived',
  'bystanders',
  'few-responses',
  'no-stall-data',
  'not-measured',
  'stopped-working',
  'failing-before',
  'no-baseline',
] as const;

export interface Untried {
  readonly code: (typeof untriedCodes)[number];
  readonly apps: readonly string[];
  readonly message: string;
}

const lacks = ({ isRead, sendsCounts, measured }: AppProgress, signal: ExpectedSignal): boolean =>
  isRead === true && sendsCounts !== false && !measured?.includes(signal);

const kinds: Record<Untried['code'], readonly [label: string, namesIn: (app: AppProgress) => readonly string[]]> = {
  lost: [
    'Crashed or went silent with the change',
    ({ app, picked }) =>
      picked.flatMap(({ instance, lostAt }) => (lostAt === undefined ? [] : nameOf({ app, instance }))),
  ],
  unhealthy: [
    'Did not prove healthy',
    ({ app, unhealthy = [], outlier = [] }) =>
      [...new Set(unhealthy.concat(outlier))].map((instance) => nameOf({ app, instance })),
  ],
  unread: [
    'Never read the change',
    // Release 0.4.0 recorded neither reads nor sizes.
    ({ app, isRead, size, picked }) => (!isRead && (size || (isRead === false && picked.length > 0)) ? [app] : []),
  ],
  'short-lived': [
    'Restarted too often to compare',
    ({ app, isRead, isShortLived }) => (isRead && isShortLived ? [app] : []),
  ],
  bystanders: ['Could not take part', ({ app, bystanders }) => (bystanders ? [`${bystanders} of ${app}`] : [])],
  'few-responses': ['Too few responses to compare', (app) => (lacks(app, 'responses') ? [app.app] : [])],
  'no-stall-data': ['Stalls not measured', (app) => (lacks(app, 'stalls') ? [app.app] : [])],
  'not-measured': [
    'Not measured (needs `cg agent --metrics`, or a current SDK with signals on)',
    ({ app, isRead, sendsCounts }) => (isRead && sendsCounts === false ? [app] : []),
  ],
  'stopped-working': [
    'Stopped handling requests or jobs during the rollout',
    (app) => (app.hasStoppedWorking ? [app.app] : []),
  ],
  'no-baseline': [
    'Too few earlier requests to judge refusals and latency',
    (app) => (app.lacksBaseline ? [app.app] : []),
  ],
  'failing-before': ['Already failing before the change', (app) => (app.wasFailingBefore ? [app.app] : [])],
};

export const describeUntried = (apps: readonly AppProgress[]): readonly Untried[] =>
  untriedCodes.flatMap((code) => {
    const [label, namesIn] = kinds[code];
    const affected = apps.filter((app) => namesIn(app).length > 0);
    if (affected.length === 0) return [];
    const message = `${label}: ${listNames(affected.flatMap(namesIn))}.`;
    return { code, apps: affected.map(({ app }) => app), message };
  });
