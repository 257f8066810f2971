import { findPendingRestarts, type FollowingProcess } from './pending-restarts.rules';
import { doesWork } from './process-kinds.rules';

const aProcess = (fields: Partial<FollowingProcess>): FollowingProcess => ({
  app: 'web',
  instance: 'a',
  presence: 'streaming',
  doesWork: false,
  isService: true,
  ...fields,
});
const pending = { unreadKeys: ['db'] };
const shortLived = { isService: false };

it.each<[string, Partial<FollowingProcess>[], boolean]>([
  ['one of the processes that do its work is', [{ ...pending, doesWork: true }, {}], true],
  ['all its long-running processes are, beside a fresh cron job', [pending, pending, shortLived], true],
  ['its agent is, beside the SDK of the service', [{ ...pending, takesTurns: true }, {}], true],
  ['it has only short-lived processes, and all are', [{ ...pending, ...shortLived }], true],
  ['its only other process is lost', [pending, { presence: 'lost' }], true],
  ['its only other process watches other configs', [pending, { watched: new Set(['menu']) }], true],
  ['only an idle process beside a current one is', [pending, {}], false],
  ['only a cron job is', [{ ...pending, ...shortLived }, {}], false],
  ['only one of its short-lived processes is', [{ ...pending, ...shortLived }, shortLived], false],
  ['only a lost process is', [{ ...pending, doesWork: true, presence: 'lost' }, shortLived], false],
])('decides whether an instance is pending if %s', (_case, processes, isPending) => {
  const { pendingKeysIn } = findPendingRestarts(processes.map(aProcess));
  expect(pendingKeysIn({ app: 'web', instance: 'a' })).toEqual(isPending ? ['db'] : undefined);
});

it('counts the instances of each app that follow a config, and names the first ten', () => {
  const names = Array.from({ length: 12 }, (_, n) => `pod-${n}`);
  const { restarts } = findPendingRestarts([
    aProcess({ app: 'jobs', unreadKeys: ['mail', 'db'] }),
    ...[...names, ...names].map((instance) => aProcess({ instance, ...pending })),
    aProcess({ instance: 'restarted' }),
    aProcess({ instance: 'unrelated', watched: new Set(['menu']) }),
  ]);
  expect(restarts).toEqual([
    { key: 'db', app: 'jobs', pendingCount: 1, instanceCount: 1, instances: ['a'] },
    { key: 'mail', app: 'jobs', pendingCount: 1, instanceCount: 1, instances: ['a'] },
    { key: 'db', app: 'web', pendingCount: 12, instanceCount: 13, instances: names.slice(0, 10) },
  ]);
});

it.each([
  ['responses', 1, true],
  ['outcomes:invoices', 1, true],
  ['responses', 0, false],
  ['stalls', 600, false],
  ['probes', 600, false],
])('decides whether %s with a count of %i are work', (signal, all, isWork) => {
  expect(doesWork([{ seconds: 600, counts: { [signal]: { all, bad: 0 } } }])).toBe(isWork);
});
