import { routeCases, routesWithoutCase } from './growth-routes';

const seeded = {
  projects: ['project-0', 'project-1'],
  users: Array.from({ length: 100 }, (_, n) => `user-${n}`),
  configsOf: () => 10,
  deepVersion: 10,
  firstAt: '2026-01-01T00:00:00.000Z',
  lastAt: '2026-01-02T00:00:00.000Z',
  lastIndex: 100,
  webhookId: 'webhook-0',
  deliveryId: 'delivery-0',
  environmentId: 'environment-0',
  changesetId: 'changeset-0',
  requestId: 'request-0',
  rolloutId: 'request-1',
};

describe('the growth benchmark', () => {
  it('covers every GET route in the OpenAPI document, and reports a missing one', () => {
    const { 'audit: verify': _verify, ...others } = routeCases(seeded);
    expect(routesWithoutCase(routeCases(seeded))).toEqual([]);
    expect(routesWithoutCase(others)).toEqual(['/v1/audit/verify']);
  });
});
