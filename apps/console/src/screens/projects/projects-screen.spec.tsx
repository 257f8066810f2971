/** @jest-environment ./apps/console/test/browser.cjs */
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { ProjectsScreen } from './projects-screen';

function showProjects(...projects: readonly object[]): void {
  const items = projects.map((project, id) => ({ id: `p${id}`, myRole: 'editor', isProtected: false, ...project }));
  mockApi({
    'GET /v1/auth/me': { isAdmin: false, roles: [] },
    'GET /v1/projects?sort=name&include=environments-without-base&limit=100': { items, nextCursor: null },
  });
  const root = createRootRoute();
  const routeTree = root.addChildren([
    createRoute({ getParentRoute: () => root, path: '/', component: ProjectsScreen }),
  ]);
  renderPage(<RouterProvider router={createRouter({ routeTree, history: createMemoryHistory() })} />);
}

describe('the list of projects', () => {
  afterEach(() => jest.restoreAllMocks());

  it('names an environment with its base project, and has no Protected column if nothing is protected', async () => {
    showProjects({ name: 'production', parentName: 'shop' });
    expect((await screen.findByRole('link')).textContent).toBe('shop/production');
    expect(screen.queryByRole('columnheader', { name: 'Protected' })).toBeNull();
  });

  it('shows which projects are protected', async () => {
    showProjects({ name: 'blog' }, { name: 'shop', isProtected: true });
    await screen.findByRole('columnheader', { name: 'Protected' });
    const cells = [...document.querySelectorAll('[data-label="Protected"]')];
    expect(cells.map(({ textContent }) => textContent)).toEqual(['no', 'yes']);
  });
});
