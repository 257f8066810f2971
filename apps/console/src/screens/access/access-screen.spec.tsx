/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, postedBodies, problem, renderPage } from '../../../test/render-page';
import { login } from '../../api/login';
import type { Project } from '../../ui/project-family';
import { Notices } from '../../ui/notices';
import { FamilyAccess } from './access-screen';

const base = { id: 'base', name: 'shop', parentId: null, environment: null } as Project;
const live = { id: 'live', name: 'live', parentId: 'base', environment: 'live' } as Project;
const ada = { userId: 'u1', email: 'ada@example.com', role: 'viewer' };
const listOf = (...items: readonly object[]) => ({ items, nextCursor: null });

function open(responses: Record<string, unknown> = {}, current = base) {
  const readsOf = ({ id }: Project) => ({
    [`GET /v1/projects/${id}/permissions`]: { permissions: ['role.change'] },
    [`GET /v1/projects/${id}/roles?limit=200`]: listOf(ada),
    [`GET /v1/projects/${id}/group-roles`]: listOf({ group: '/ops', role: 'editor' }),
    [`GET /v1/projects/${id}/team-roles`]: listOf(),
  });
  mockApi({ ...readsOf(base), ...readsOf(live), ...responses });
  const family = {
    name: base.name,
    current,
    parent: base,
    accessible: [base, live],
    inaccessible: [],
    hasEnvironments: true,
  };
  const { user } = renderPage(
    <>
      <FamilyAccess family={family} />
      <Notices />
    </>,
  );
  const click = async (name: string | RegExp, role = 'button') => user.click(await screen.findByRole(role, { name }));
  const add = async (name: string): Promise<void> => {
    await click(/^Add a/, 'textbox');
    await user.paste(name);
    await click('Add');
  };
  return { user, click, add };
}

const alertText = async () => (await screen.findByRole('alert')).textContent;

describe('the access table', () => {
  afterEach(() => {
    jest.restoreAllMocks();
    login.provider.set(undefined);
  });

  it('lists the roles that it raises, continues after a failed write, and reports the partial result', async () => {
    const { click } = open({
      'PATCH /v1/projects/base/roles/u1': problem(403, 'forbidden'),
      'PATCH /v1/projects/live/roles/u1': ada,
    });
    await click(`Set all roles of ${ada.email}`);
    await click(/^editor/, 'menuitemradio');
    expect((await screen.findByRole('dialog')).textContent).toContain('base viewer → editorlive viewer → editor');
    await click('Grant the editor role');
    expect(await alertText()).toMatch(/now has the editor role in live. Could not change base: forbidden/i);
  });

  it('preselects only the environment that it was opened from', async () => {
    open({}, live);
    await screen.findByRole('checkbox', { name: 'live', checked: true });
    screen.getByRole('checkbox', { name: 'base', checked: false });
  });

  it('keeps and names an existing role when adding a member', async () => {
    const { click, add } = open({
      'GET /v1/projects/base/roles?limit=200': listOf(),
      'POST /v1/projects/base/roles': ada,
    });
    await click('admin', 'radio');
    await add('Ada@example.com');
    expect(await alertText()).toContain('now has the admin role in base. The viewer role in live is unchanged.');
  });

  it('is read-only where the user is not an admin, and warns that a removal leaves the role there', async () => {
    const { click } = open({
      'GET /v1/projects/base/permissions': { permissions: [] },
      'DELETE /v1/projects/live/roles/u1': {},
    });
    await click(`Remove ${ada.email}`);
    await click('Remove');
    expect(await alertText()).toContain('was removed from live. Nothing changed in base, where you are not an admin.');
    expect(screen.getAllByRole('button', { name: /^Role of/ }).map((cell) => cell.getAttribute('aria-label'))).toEqual([
      'Role of group /ops in live: editor',
      `Role of ${ada.email} in live: viewer`,
    ]);
  });

  it('shows an error instead of the table if the roles of one environment fail to load', async () => {
    open({ 'GET /v1/projects/live/group-roles': problem(403, 'forbidden') });
    await screen.findByRole('button', { name: 'Try again' });
    expect(screen.queryByRole('table')).toBeNull();
  });

  it('tells a project admin who can create a missing account', async () => {
    await open({ 'POST /v1/projects/base/roles': problem(404, 'user-not-found') }).add('new@example.com');
    expect(await alertText()).toContain('A system administrator can create the account.');
    expect(screen.queryByLabelText('SSO group')).toBeNull();
  });

  it('finds a team that the user is not in by its name, and gives it the role by its ID', async () => {
    const { user, click } = open({
      'GET /v1/teams?name=sre': listOf({ id: 't1', name: 'sre' }),
      'POST /v1/projects/base/team-roles': {},
      'POST /v1/projects/live/team-roles': {},
    });
    await click('Team', 'radio');
    await user.type(await screen.findByPlaceholderText('Team name'), 'sre');
    await click('Add');
    await screen.findByText('Team sre now has the viewer role in base and live.');
    expect(postedBodies('/live/team-roles')).toEqual([{ teamId: 't1', role: 'viewer' }]);
  });

  it('trims a pasted group name, and keeps its case and length', async () => {
    login.provider.set({ name: 'Example', passwords: 'everybody' });
    const { click, add } = open({ 'POST /v1/projects/base/group-roles': {} });
    const group = 'G'.repeat(251);
    await click('SSO group', 'radio');
    await click('live', 'checkbox');
    await add(` ${group} `);
    await screen.findByText(`Group ${group} now has the viewer role in base.`);
    expect(postedBodies('/group-roles')).toEqual([{ group, role: 'viewer' }]);
  });
});
