import { countInstances, describePendingRestarts } from './instances';

it('counts the processes that share an app and a name as one instance', () => {
  const worker = { app: 'web', instance: 'host-1' };
  expect(countInstances([worker, worker, { ...worker, instance: 'host-2' }, { ...worker, app: 'jobs' }])).toBe(3);
});

it('sums the pending restarts of different apps, but not those of different configs', () => {
  const restarts = [
    { key: 'database', app: 'web', pendingCount: 2, instanceCount: 3 },
    { key: 'hosts', app: 'web', pendingCount: 1, instanceCount: 3 },
    { key: 'database', app: 'jobs', pendingCount: 1, instanceCount: 1 },
  ];
  expect(describePendingRestarts(restarts)).toBe('Waiting for a restart on 3 of 4 instances');
});
