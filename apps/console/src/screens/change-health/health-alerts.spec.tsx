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
  items: [{ projectId: environment, key: 'db', operation: 'update', changes: [] }],
  configs: 1,
  changesetId: null,
  undo: { isExact: true },
  places: [{ projectId: environment, projectName: 'shop', environment }],
  health: { state: 'worse', suspects, apps: [{ app: 'web', projectId: environment, state: 'worse', message }] },
  ...fields,
});

function show(items: readonly object[], path = '/', responses: object = {}) {
  mockApi({
    'GET /v1/activity?worse=true&limit=200': { items },
    'GET /v1/auth/me': { id: 'ada', roles: [] },
    'GET /v1/projects/staging': { id: 'staging', parentId: null },
    'GET /v1/projects/staging/permissions': { permissions: [] },
    'GET /v1/projects/production/permissions': { permissions: ['config.update'] },
    ...responses,
  });
  const root = createRootRoute({ component: HealthAlerts });
  const routeTree = root.addChildren([createRoute({ getParentRoute: () => root, path: 'projects/$projectId' })]);
  const history = createMemoryHistory({ initialEntries: [path] });
  return renderPage(<RouterProvider router={createRouter({ routeTree, history })} />);
}
const shownChanges = () =>
  screen.getAllByText(/^Change \d/, { selector: '.feed-title *' }).map(({ textContent }) => textContent);
const shownPlaces = () => screen.getAllByText(/ is worse after /).map(({ textContent }) => textContent.split('/')[1]);

function failingAt(change: ReturnType<typeof suspect>, failedAt: string, health: object = {}) {
  return { ...change, health: { ...change.health, apps: [{ ...change.health.apps[0], failedAt }], ...health } };
}

afterEach(() => sessionStorage.clear());

it('names the most likely change with the numbers, and omits development environments', async () => {
  show([suspect(3, 'dev'), suspect(2, 'production', {}, [1, 2]), suspect(1, 'production', {}, [1, 2])]);
  const banner = await screen.findByRole('alert', { name: 'web is worse after a change in shop/production' });
  expect(banner.textContent).toContain(message);
  expect(banner.textContent).toContain('Also likely: Change 2');
  expect(shownChanges()).toEqual(['Change 1']);
});

it("shows a project's own incidents on its screens, and those after the user's changes", async () => {
  show([suspect(3, 'live'), suspect(2, 'production', { actorId: 'ada' }), suspect(1, 'staging')], '/projects/staging');
  await waitFor(() => expect(shownPlaces()).toEqual(['production', 'staging']));
});

it('shows production first, and one incident in full at a time', async () => {
  const { user } = show([suspect(3, 'staging'), suspect(2, 'eu'), suspect(1, 'production')]);
  await waitFor(() => expect(shownPlaces()).toEqual(['production', 'eu', 'staging']));
  expect(shownChanges()).toEqual(['Change 1']);
  await user.click(screen.getAllByRole('button', { name: 'Show details' })[1]!);
  await waitFor(() => expect(shownChanges()).toEqual(['Change 3']));
});

it('names only the likely change, with its distance from the onset', async () => {
  const likely = suspect(2, 'production', { at: '2027-01-01T10:01:24Z' });
  show([failingAt(likely, '2027-01-01T10:01:26Z', { lessLikely: [1] })]);
  expect((await screen.findByText(/^Likely change/)).textContent).toContain('published 2 seconds before the failure');
  expect(screen.queryByRole('list', { name: 'Other suspects' })).toBeNull();
});

it('announces a failure without a likely change, and offers only the undo of the last one', async () => {
  const unexplainedFailure = 'web: 98 of 98 responses failed in this incident.';
  const apps = [{ app: 'web', projectId: 'production', state: 'unknown', message: 'Less likely.', unexplainedFailure }];
  const health = { state: 'unknown', suspects: [], apps };
  const earlierProposals = postedBodies('/restorations').length;
  show([suspect(2, 'production', { health }), suspect(1, 'production', { health })]);
  await screen.findByRole('button', { name: 'Undo this change' });
  const { textContent } = screen.getByRole('alert', { name: 'web is failing in shop/production' });
  expect(textContent).toContain(`${unexplainedFailure}No change is a likely cause.`);
  expect(textContent).toContain('Earlier: Change 1');
  expect(postedBodies('/restorations')).toHaveLength(earlierProposals);
});

it('says that an app is recovering once its latest work is good', async () => {
  const apps = [{ app: 'web', projectId: 'production', state: 'worse', message, isRecovering: true }];
  show([suspect(1, 'production', { health: { state: 'worse', suspects: [1], apps } })]);
  await screen.findByRole('alert', { name: 'web is recovering in shop/production' });
});

it('offers a restore instead of an undo after a wrong fix, and shows only the requests since the failure', async () => {
  const request = {
    id: 'fix',
    title: 'Restore',
    state: 'open',
    emergency: null,
    createdAt: '2027-01-01T10:05:00Z',
    projectApprovals: [],
    projectIds: ['production'],
  };
  const older = { ...request, id: 'older', title: 'Unrelated', createdAt: '2027-01-01T09:00:00Z' };
  const approvers = {
    projectId: 'production',
    missing: 1,
    members: [{ id: 'eve', name: 'Eve' }],
    memberCount: 1,
    administratorCount: 0,
    isSufficient: true,
  };
  const bad = suspect(1, 'production', { at: '2027-01-01T10:00:00.000Z', undo: { isExact: false } });
  show([failingAt(bad, '2027-01-01T10:00:02Z')], '/', {
    'POST /v1/projects/production/restorations': { items: [{ key: 'db' }], preview: [] },
    'GET /v1/requests?only=active&limit=200&projectId=production&key=db': { items: [request, older] },
    'GET /v1/requests/fix/approvers': { projects: [approvers] },
  });
  await screen.findByRole('button', { name: 'Restore the last good values' });
  await screen.findByText('Eve');
  expect(screen.queryByText('Unrelated')).toBeNull();
  expect(screen.queryByRole('button', { name: /Undo/ })).toBeNull();
  expect(postedBodies('/restorations')).toContainEqual({ lastGood: true });
});

it("offers the owner of a shared config an undo when a consumer's app is worse", async () => {
  const app = { app: 'web', projectId: 'other', consumer: 'cart/production', sourceProjectId: 'production' };
  const health = { state: 'worse', suspects: [1], apps: [{ ...app, state: 'worse', message }] };
  show([suspect(1, 'production', { health })]);
  await screen.findByRole('alert', { name: 'web in cart/production is worse after a change in shop/production' });
  await screen.findByRole('button', { name: 'Undo this change' });
});

describe('after a shared change', () => {
  const source = { projectId: 'owner', projectName: 'platform', environment: 'production', version: 2 };
  const items = [{ projectId: 'production', key: 'db', operation: 'update', changes: [], source }];
  const askOwner = 'Ask an editor of platform/production to undo the shared change: the team sre.';

  function showToConsumer({ isAdmin = false, isLinked = true, change = {} }): void {
    show([suspect(1, 'production', { items, undo: null, ...change })], '/', {
      'GET /v1/projects/production/links?limit=200': {
        items: [{ key: 'db', source, isLinked, ownerTeams: ['sre'] }],
        nextCursor: null,
      },
      'GET /v1/projects/production/permissions': {
        permissions: ['config.update', ...(isAdmin ? ['project.update'] : [])],
      },
    });
  }

  it("names the author and the owner's teams to a consumer, and offers an editor nothing", async () => {
    showToConsumer({});
    await screen.findByText(askOwner);
    expect(screen.getByRole('alert').textContent).toContain('by Bob');
    expect(screen.queryByRole('button', { name: /Restore|Undo|Unlink/ })).toBeNull();
  });

  it('offers an admin to unlink and keep the config', async () => {
    showToConsumer({ isAdmin: true });
    await screen.findByRole('button', { name: 'Unlink and keep db' });
  });

  it('does not offer that after a rotation, whose value the config would keep', async () => {
    showToConsumer({ isAdmin: true, change: { rotation: { name: 'password', isUndo: false } } });
    await screen.findByText(askOwner);
    expect(screen.queryByRole('button', { name: /Unlink/ })).toBeNull();
  });

  it('points to a rollback instead of the owner once the config is unlinked', async () => {
    showToConsumer({ isAdmin: true, isLinked: false });
    await screen.findByRole('link', { name: 'Roll it back to an earlier version' });
    expect(screen.queryByText(askOwner)).toBeNull();
  });
});

it('does not blame the owner after an unlink', async () => {
  const source = { projectId: 'owner', projectName: 'platform', environment: 'production', version: 2 };
  const items = [{ projectId: 'production', key: 'db', operation: 'delete', changes: [], source }];
  show([suspect(1, 'production', { items, undo: null })]);
  await screen.findByRole('link', { name: 'Shared configs' });
  const { textContent } = screen.getByRole('alert');
  expect(textContent).toMatch(/db +unlinked from platform\/production/);
  expect(textContent).not.toContain('Ask an editor');
});

it('keeps a dismissed banner hidden after a reload, but shows the next incident', async () => {
  const { user, unmount } = show([suspect(1, 'production')]);
  await user.click(await screen.findByRole('button', { name: 'Dismiss' }));
  unmount();
  show([suspect(2, 'staging'), suspect(1, 'production')]);
  await waitFor(() => expect(shownChanges()).toEqual(['Change 2']));
});

it('shows a dismissed banner again if the same app fails again', async () => {
  const { user, unmount } = show([failingAt(suspect(1, 'production'), '2027-01-01T10:00:00Z')]);
  await user.click(await screen.findByRole('button', { name: 'Dismiss' }));
  unmount();
  show([failingAt(suspect(1, 'production'), '2027-01-01T10:05:00Z')]);
  await waitFor(() => expect(shownChanges()).toEqual(['Change 1']));
});

function showRotation(lastGoodValue: string) {
  const undoableSecret = { projectId: 'production', name: 'db', version: 2 };
  return show([suspect(1, 'production', { undo: null, rotation: { name: 'db' }, undoableSecret })], '/', {
    'POST /v1/projects/production/restorations': {
      items: [],
      preview: [],
      secretDetails: [{ name: 'db', lastGoodValue }],
    },
  });
}

it('offers no undo of a rotation whose previous value is not the last good one', async () => {
  showRotation('older');
  await screen.findByText(/the previous value is not known to be good/);
  expect(screen.queryByRole('button', { name: /Undo/ })).toBeNull();
});

it('undoes a rotation in two clicks', async () => {
  const { user } = showRotation('previous');
  await user.click(await screen.findByRole('button', { name: 'Undo the rotation of db' }));
  await user.click(await screen.findByRole('button', { name: 'Undo' }));
  await waitFor(() => expect(postedBodies('/secrets/db/undo')).toHaveLength(1));
});

it.each([
  [/have their last good values. The recovery is not confirmed yet/, 'production', { isUndone: true }],
  [/is already undone, or its previous value is not kept/, 'production', { rotation: { name: 'db' } }],
  [/Ask an editor to undo it/, 'staging', {}],
])('explains a missing undo: %s', async (text, environment, fields) => {
  show([suspect(1, environment, { undo: null, ...fields })], '/', {
    'POST /v1/projects/production/restorations': { items: [], preview: [], worseApps: ['web'] },
  });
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

it.each([
  ['Recovered after', { state: 'failing-before', endedFailure: true }],
  ['Not tried yet', { state: 'unknown', reason: 'not-read' }],
  ['Health unknown', { state: 'unknown', reason: 'a-later-reason' }],
] as const)('labels a change as %s', (label, fields) => {
  const { container } = renderPage(
    <HealthBadge health={{ until: '', suspects: [], apps: [], healthyMs: 0, message: '', ...fields }} />,
  );
  expect(container.querySelector('.status-badge')?.textContent).toBe(label);
});
