/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import type { ReactNode } from 'react';
import { mockApi, renderPage } from '../../test/render-page';
import { Emergencies } from './emergencies';
import { useProjectFamily } from '../ui/project-family';

const environment = (name: string) => ({ id: name, name, environment: name, parentId: 'shop' });
const emergencyIn = (projectId: string) => ({
  id: projectId,
  title: 'Raise the timeout',
  emergency: `${projectId} is down`,
  projectIds: [projectId],
  actions: ['seen'],
  createdBy: 'bob',
  createdByName: 'Bob',
  createdAt: '2026-01-01T00:00:00Z',
});

function renderRoute(component: () => ReactNode): void {
  const roles = ['staging', 'production'].map((projectId) => ({ projectId, parentId: 'shop', role: 'editor' }));
  mockApi({
    'GET /v1/auth/me': { id: 'ada', isAdmin: false, roles },
    'GET /v1/projects/staging': environment('staging'),
    'GET /v1/projects/production': environment('production'),
    'GET /v1/projects?include=environments&ids=staging&limit=200': {
      items: [{ ...environment('staging'), parentName: 'Webshop' }],
      nextCursor: null,
    },
    'GET /v1/requests?waitingFor=me&limit=200': { items: [emergencyIn('billing'), emergencyIn('production')] },
  });
  const router = createRouter({ routeTree: createRootRoute({ component }), history: createMemoryHistory() });
  renderPage(<RouterProvider router={router} />);
}

const FamilyName = () => <p>{useProjectFamily('staging')?.name}</p>;

describe('a project, opened in one of its environments', () => {
  afterEach(() => jest.restoreAllMocks());

  it('has the name of the base project for a user with no role there', async () => {
    renderRoute(FamilyName);
    expect(await screen.findByText('Webshop')).toBeDefined();
  });

  it('shows the emergencies of its other environments, but not those of other projects', async () => {
    renderRoute(() => <Emergencies projectId="staging" />);
    const banner = await screen.findByRole('status', { name: 'Emergency change in production' });
    expect(banner.textContent).toContain('production is down');
    expect(banner.textContent).not.toContain('1 more');
  });
});
