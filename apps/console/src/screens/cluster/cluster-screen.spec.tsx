/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { ClusterScreen } from './cluster-screen';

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
    mockApi({ 'GET /v1/cluster': { members, commitIndex: 1 }, 'GET /v1/auth/me': { isAdmin: true, roles: [] } });
    const router = createRouter({
      routeTree: createRootRoute({ component: ClusterScreen }),
      history: createMemoryHistory(),
    });
    renderPage(<RouterProvider router={router} />);
    await screen.findAllByText('Make leader');
    expect(
      screen
        .getAllByRole('row')
        .slice(1)
        .map(({ textContent }) => textContent),
    ).toEqual([
      expect.stringMatching(/healthyMake leader/),
      expect.stringMatching(/key mismatchKey "2026" differs\.Make leader/),
      expect.stringMatching(/cannot decryptKey "2026" differs\.$/),
    ]);
  });
});
