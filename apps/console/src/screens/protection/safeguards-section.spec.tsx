/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { SafeguardsSection } from './safeguards-section';

describe('SafeguardsSection', () => {
  afterEach(() => jest.restoreAllMocks());

  it('asks before it turns required work off, and sends that explicitly', async () => {
    const saved = { stages: null, checks: [], requireWork: true, sizeGuard: false, defaultStages: [] };
    const bodies: unknown[] = [];
    mockApi({
      'GET /v1/projects/p1/permissions': { role: 'admin', isAdmin: true, permissions: [] },
      'GET /v1/projects/p1/safeguards': saved,
      'PUT /v1/projects/p1/safeguards': (text: string) => {
        const body = JSON.parse(text);
        if (body.tightenOnly) return problem(409, 'would-weaken');
        if (!body.dryRun) bodies.push(body);
        return { ...saved, blockedSchedules: [] };
      },
    });
    const { user } = renderPage(<SafeguardsSection projectId="p1" environments={[]} />);
    await user.click(await screen.findByRole('checkbox', { name: /^Require work/, checked: true }));
    await user.click(screen.getByRole('button', { name: 'Update safeguards' }));
    await screen.findByText('Work in each stage: Required → Required if counted');
    expect(bodies).toEqual([]);
    await user.click(screen.getByRole('button', { name: 'Change safeguards' }));
    await waitFor(() => expect(bodies).toMatchObject([{ requireWork: false }]));
  });

  it('links to the scheduled changes that the new safeguards will reject', async () => {
    const defaultStages = [{ percent: 100, seconds: 60 }];
    let saved = { stages: null, checks: [], sizeGuard: false, defaultStages };
    mockApi({
      'GET /v1/projects/p1/permissions': { role: 'admin', isAdmin: false, permissions: [] },
      'GET /v1/projects/p1/safeguards': () => saved,
      'PUT /v1/projects/p1/safeguards': (body: string) => {
        if (!JSON.parse(body).dryRun) saved = { ...saved, sizeGuard: true };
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
