/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { ClusterScreen } from './cluster-screen';

function renderCluster(cluster: object): void {
  mockApi({
    'GET /v1/cluster': { clusterId: 'new', ...cluster, commitIndex: 1 },
    'GET /v1/auth/me': { isAdmin: true, roles: [] },
  });
  const router = createRouter({
    routeTree: createRootRoute({ component: ClusterScreen }),
    history: createMemoryHistory(),
  });
  renderPage(<RouterProvider router={router} />);
}

const rowTexts = () =>
  screen
    .getAllByRole('row')
    .slice(1)
    .map(({ textContent }) => textContent);

describe('ClusterScreen', () => {
  afterEach(() => jest.restoreAllMocks());

  it('flags nodes with wrong encryption keys, and offers leadership only to nodes that can decrypt', async () => {
    const members = ['ok', 'mismatch', 'cannot-decrypt'].map((status, index) => ({
      id: `node-${index}`,
      role: 'voter',
      apiAddress: '',
      matchIndex: 1,
      lastContactMs: 1,
      encryption: { status, detail: 'Key "2026" differs.' },
    }));
    renderCluster({ members, leaderId: 'node-3' });
    await screen.findAllByText('Make leader');
    expect(rowTexts()).toEqual([
      expect.stringMatching(/healthyMake leader/),
      expect.stringMatching(/key mismatchKey "2026" differs\.Make leader/),
      expect.stringMatching(/cannot decryptKey "2026" differs\.$/),
    ]);
  });

  it('shows the ID and version of the cluster, and the clusters that it replaced', async () => {
    renderCluster({ members: [], leaderId: 'a', clusterVersion: 10, replacedClusterIds: ['old', 'older'] });
    const { textContent } = await screen.findByText(/Cluster ID/);
    expect(textContent).toBe('Cluster ID new, cluster version 10. It replaced old, older.');
  });

  it.each([
    ['a shared database', 0],
    ['Raft', null],
  ])('does not judge or count the nodes without a leader, with %s', async (_engine, lastContactMs) => {
    const members = ['a', 'b'].map((id) => ({
      id,
      role: 'voter',
      apiAddress: '',
      matchIndex: null,
      lastContactMs,
      encryption: { status: 'ok' },
    }));
    renderCluster({ members, nodeId: 'a', leaderId: null });
    await screen.findByText(/cannot accept writes/);
    expect(screen.queryByText(/The cluster has/)).toBeNull();
    expect(rowTexts()).toEqual([expect.stringMatching(/no leader$/), expect.stringMatching(/unknown$/)]);
  });
});
