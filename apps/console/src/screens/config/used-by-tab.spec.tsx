/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import type { ApiSchemas } from '../../api/client';
import { UsedByTab } from './used-by-tab';

const pageOf = (...items: readonly object[]) => ({ items, nextCursor: null, unreachableNodes: [] });
const current = { projectId: 'shop', key: 'app', modIndex: 30 } as ApiSchemas['ConfigDto'];

function show(productionInstances: unknown): void {
  mockApi({
    'GET /v1/auth/me': { id: 'ada', isAdmin: true, roles: [] },
    'GET /v1/projects/shop': { id: 'shop', name: 'shop', parentId: null, environment: null },
    'GET /v1/projects/shop/environments?limit=200': pageOf({ id: 'live', parentId: 'shop', environment: 'production' }),
    'GET /v1/projects/shop/instances?key=app': pageOf(),
    'GET /v1/projects/live/instances?key=app': productionInstances,
    'GET /v1/projects/live/configs?limit=100&prefix=app': pageOf({ key: 'app', modIndex: 20 }),
  });
  renderPage(<UsedByTab current={current} />);
}

describe('the readers of a config in a base project', () => {
  afterEach(() => jest.restoreAllMocks());

  it('include those of an environment, whose status refers to the version there', async () => {
    show(pageOf({ app: 'web', instance: 'web-1', appliedIndex: 20, connectedSince: new Date().toISOString() }));
    expect((await screen.findByText('up to date')).closest('tr')?.textContent).toMatch(/^productionweb/);
  });

  it('show an unusable fallback file in the row of its instance', async () => {
    const common = { app: 'web', appliedIndex: 20, connectedSince: new Date().toISOString() };
    show(pageOf({ ...common, instance: 'web-1' }, { ...common, instance: 'web-2', fallbackProblem: 'incomplete' }));
    expect((await screen.findByText(/fallback file is incomplete/)).closest('tr')?.textContent).toContain('web-2');
  });

  it('are not reported as none if an environment fails to load', async () => {
    show(problem(500, 'internal-error'));
    await screen.findByRole('button', { name: 'Try again' });
    expect(screen.queryByText('No subscribed instances')).toBeNull();
  });
});
