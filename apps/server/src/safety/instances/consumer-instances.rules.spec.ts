import { toOwnerView, withheldFromOwner } from './consumer-instances.rules';
import { locateApp, qualifyApp } from './consumers.rules';

const checkout = { projectId: 'p1', name: 'checkout/production', keys: ['kafka'] };

it("shows the owner the states of a consumer's instances, but neither their texts nor their other configs", () => {
  const states = { app: 'web', instance: 'web-1', node: 'n', connectedSince: '', appliedIndex: 7, lost: false };
  const restart = { app: 'web', pendingCount: 1, instanceCount: 1, instances: ['web-1'] };
  const counts = { doneCount: 0, waitingCount: 0, totalCount: 1 };
  const turns = { app: 'web', state: 'restarting', changes: [7], instances: ['web-1'], text: '', ...counts } as const;
  const view = toOwnerView(checkout, {
    items: [
      {
        ...states,
        sdk: 'private',
        apiKeyName: 'private',
        problem: 'private',
        failures: [{ key: 'private', kind: 'parse' }],
        unreadKeys: ['kafka', 'private'],
      },
    ],
    pendingRestarts: ['kafka', 'private'].map((key) => ({ ...restart, key })),
    restarts: [{ ...turns, keys: ['kafka', 'private'] }],
    expectedRestarts: [{ app: 'web', instanceCount: 1, text: '' }],
    workingApps: ['web', 'private'],
  });
  const location = { projectId: 'p1', consumer: 'checkout/production' };
  expect(view).toEqual({
    items: [{ ...states, ...location, sdk: '', problem: withheldFromOwner, unreadKeys: ['kafka'] }],
    pendingRestarts: [{ ...restart, ...location, key: 'kafka' }],
    restarts: [{ ...turns, ...location, keys: ['kafka'] }],
    expectedRestarts: [{ app: 'web', instanceCount: 1, text: '', ...location }],
    workingApps: ['checkout/production:web'],
  });
});

it('finds the project of a qualified app, even if its own name looks qualified', () => {
  const consumers = [checkout, { projectId: 'p2', name: 'checkout', keys: [] }];
  const app = 'checkout/production:web';
  expect(locateApp(consumers, qualifyApp('checkout', app))).toEqual({ app, projectId: 'p2', consumer: 'checkout' });
  expect(locateApp(consumers, 'jobs:mail')).toEqual({ app: 'jobs:mail' });
});
