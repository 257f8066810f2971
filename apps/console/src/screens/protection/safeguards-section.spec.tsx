/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { SafeguardsSection } from './safeguards-section';

describe('SafeguardsSection', () => {
  afterEach(() => jest.restoreAllMocks());

  it('links to the scheduled changes that the new safeguards will reject', async () => {
    const defaultStages = [{ percent: 100, seconds: 60 }];
    let saved = { stages: null, checks: [], sizeGuard: false, defaultStages };
    mockApi({
      'GET /v1/projects/p1/permissions': { role: 'admin', isAdmin: false, permissions: [] },
      'GET /v1/projects/p1/safeguards': () => saved,
      'PUT /v1/projects/p1/safeguards': () => {
        saved = { ...saved, sizeGuard: true };
        return { ...saved, blockedSchedules: [{ id: 'r1', title: 'Start the sale' }] };
      },
    });
    const router = createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() });
    const { user } = renderPage(
      <RouterContextProvider router={router}>
        <SafeguardsSection projectId="p1" environments={[]} />
      </RouterContextProvider>,
    );
    await user.click(await screen.findByRole('checkbox', { name: /^Size guard/ }));
    await user.click(screen.getByRole('button', { name: 'Update safeguards' }));
    const link = await screen.findByRole('link', { name: 'Start the sale' });
    expect(link.getAttribute('href')).toContain('/projects/p1/requests/r1');
  });
});
