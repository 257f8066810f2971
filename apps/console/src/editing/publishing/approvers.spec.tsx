/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { Approvers } from './approvers';

afterEach(() => jest.restoreAllMocks());

it('warns about a project with too few approvers, even if it is the last of many', async () => {
  const ids = ['north', 'east', 'south', 'up', 'down', 'west'];
  const projects = ids.map((projectId, group) => ({
    projectId,
    group,
    role: 'admin',
    missing: projectId === 'west' ? 2 : 1,
    members: [{ id: 'eve', name: 'eve@example.com' }],
    memberCount: 1,
    administratorCount: 0,
    isSufficient: projectId !== 'west',
  }));
  mockApi({
    'POST /v1/approvers': { projects },
    ...Object.fromEntries(
      ids.map((id) => [`GET /v1/projects/${id}`, { id, name: id, parentId: null, environment: null }]),
    ),
  });
  renderPage(<Approvers changes={ids.map((projectId) => ({ projectId, operation: 'delete' }))} />);
  await screen.findByText('west');
  expect(screen.getByRole('status').textContent).toBe(
    'west: Requires 2 approvals, but only eve@example.com can approve. An admin must give more users the admin role.',
  );
});

it('gives projects that wait for the same users one line', async () => {
  const projects = ['a', 'b', 'c', 'd', 'e'].map((projectId) => ({
    projectId,
    group: projectId === 'c' ? 1 : 0,
    role: 'editor',
    missing: 1,
    members: [projectId === 'c' ? { id: 'bob', name: 'bob' } : { id: 'eve', name: 'eve' }],
    memberCount: 1,
    administratorCount: 0,
    isSufficient: true,
  }));
  mockApi({
    'POST /v1/approvers': { projects },
    'GET /v1/projects/c': { id: 'c', name: 'cart', parentId: null, environment: null },
  });
  const { container } = renderPage(
    <Approvers changes={projects.map(({ projectId }) => ({ projectId, operation: 'update' }))} />,
  );
  await screen.findByText('cart');
  expect(Array.from(container.querySelectorAll('p'), ({ textContent }) => textContent)).toEqual([
    '4 projects: Requires 1 approval from eve.',
    'cart: Requires 1 approval from bob.',
  ]);
});
