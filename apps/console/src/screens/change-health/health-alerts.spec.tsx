/** @jest-environment ./apps/console/test/browser.cjs */
import {
  createMemoryHistory,
  createRootRoute,
  createRoute,
  createRouter,
  RouterProvider,
} from '@tanstack/react-router';
import { screen, waitFor } from '@testing-library/react';
import { mockApi, postedBodies, renderPage } from '../../../test/render-page';
import { HealthBadge } from '../../ui/health-badge';
import { HealthAlerts } from './health-alerts';

const message = 'web: 98 of 98 responses failed after the change, 0 of 3,260 before.';
const suspect = (index: number, environment: string, fields: object = {}, suspects = [index]) => ({
  index,
  at: new Date().toISOString(),
  title: `Change ${index}`,
  note: null,
  actorId: 'bob',
  actorName: 'Bob',
  items: [],
  undo: {},
  places: [{ projectId: environment, projectName: 'shop', environment }],
  health: { state: 'worse', suspects, apps: [{ app: 'web', projectId: environment, state: 'worse', message }] },
  ...fields,
});

function show(items: readonly object[], path = '/') {
  mockApi({
    'GET /v1/activity?worse=true&limit=200': { items },
    'GET /v1/auth/me': { id: 'ada', roles: [] },
    'GET /v1/projects/staging': { id: 'staging', parentId: null },
    'GET /v1/projects/staging/permissions': { permissions: [] },
    'GET /v1/projects/production/permissions': { permissions: ['config.update'] },
  });
  const root = createRootRoute({ component: HealthAlerts });
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path: 'projects/$projectId' })]);
  const history = createMemoryHistory({ initialEntries: [path] });
  return renderPage(<RouterProvider router={createRouter({ routeTree, history })} />);
}
const shownChanges = () => screen.getAllByText(/^Change \d/).map(({ textContent }) => textContent);

afterEach(() => sessionStorage.clear());

it('names the most likely change with the numbers, and omits development environments', async () => {
  show([suspect(3, 'dev'), suspect(2, 'production', {}, [1, 2]), suspect(1, 'production', {}, [1, 2])]);
  const banner = await screen.findByRole('alert', { name: 'web is worse after a change in shop/production' });
  expect(banner.textContent).toContain(message);
  expect(banner.textContent).toContain('View 1 other suspect');
  expect(shownChanges()).toEqual(['Change 1']);
});

it("shows a project's own incidents on its screens, and those after the user's changes", async () => {
  show([suspect(3, 'live'), suspect(2, 'production', { actorId: 'ada' }), suspect(1, 'staging')], '/projects/staging');
  await waitFor(() => expect(shownChanges()).toEqual(['Change 2', 'Change 1']));
});

it('keeps a dismissed banner hidden after a reload, but shows the next incident', async () => {
  const { user, unmount } = show([suspect(1, 'production')]);
  await user.click(await screen.findByRole('button', { name: 'Dismiss' }));
  unmount();
  show([suspect(2, 'staging'), suspect(1, 'production')]);
  await waitFor(() => expect(shownChanges()).toEqual(['Change 2']));
});

it('shows a dismissed banner again if the same app fails again', async () => {
  const failingAt = (failedAt: string) => {
    const change = suspect(1, 'production');
    return { ...change, health: { ...change.health, apps: [{ ...change.health.apps[0], failedAt }] } };
  };
  const { user, unmount } = show([failingAt('2027-01-01T10:00:00Z')]);
  await user.click(await screen.findByRole('button', { name: 'Dismiss' }));
  unmount();
  show([failingAt('2027-01-01T10:05:00Z')]);
  await waitFor(() => expect(shownChanges()).toEqual(['Change 1']));
});

it('undoes a rotation in two clicks', async () => {
  const undoableSecret = { projectId: 'production', name: 'db', version: 2 };
  const { user } = show([suspect(1, 'production', { undo: null, undoableSecret })]);
  await user.click(await screen.findByRole('button', { name: 'Undo the rotation of db' }));
  await user.click(await screen.findByRole('button', { name: 'Undo' }));
  await waitFor(() => expect(postedBodies('/secrets/db/undo')).toHaveLength(1));
});

it.each([
  ['Undone. No recovery seen yet.', 'production', { isUndone: true }],
  ['The rotation is already undone, or its previous value is not kept.', 'production', { rotation: { name: 'db' } }],
  ['Ask an editor to undo it.', 'staging', {}],
])('explains a missing undo: %s', async (text, environment, fields) => {
  show([suspect(1, environment, { undo: null, ...fields })]);
  await screen.findByText(text);
  expect(screen.queryByRole('button', { name: /Undo/ })).toBeNull();
});

it('has a green badge only for no-harm-seen', () => {
  const states = ['watching', 'no-harm-seen', 'worse', 'recovered', 'failing-before', 'unknown'] as const;
  const health = { until: '', suspects: [], apps: [], healthyMs: 0, message: '' };
  const { container } = renderPage(states.map((state) => <HealthBadge key={state} health={{ ...health, state }} />));
  const green = container.querySelectorAll('[data-tone=green], [data-tone=teal]');
  expect(Array.from(green, ({ textContent }) => textContent)).toEqual(['No harm seen']);
});
