/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { login } from '../../api/login';
import { GroupRoles } from './group-roles';

const path = '/v1/projects/p1';

describe('GroupRoles', () => {
  afterEach(() => jest.restoreAllMocks());

  const renderGroupRoles = (groups: readonly string[], permissions: readonly string[], provider?: string) => {
    login.provider.set(provider === undefined ? undefined : { name: provider, passwords: 'everybody' });
    mockApi({
      [`GET ${path}`]: { id: 'p1', parentId: null },
      [`GET ${path}/permissions`]: { role: 'admin', group: null, isAdmin: false, permissions },
      [`GET ${path}/group-roles`]: { items: groups.map((group) => ({ group, role: 'editor' })), nextCursor: null },
      [`POST ${path}/group-roles`]: { group: '/shop', role: 'viewer' },
    });
    return renderPage(<GroupRoles projectId="p1" />);
  };
  const waitUntilLoaded = () => waitFor(() => expect(jest.mocked(fetch).mock.calls.length).toBeGreaterThanOrEqual(2));

  it('is hidden without an identity provider, unless some groups already have roles', async () => {
    const { unmount } = renderGroupRoles([], ['role.change']);
    await waitUntilLoaded();
    expect(screen.queryByText('Groups')).toBeNull();
    unmount();
    renderGroupRoles(['/shop'], ['role.change']);
    await screen.findByText('/shop');
    expect(screen.queryByLabelText('Add a group')).toBeNull();
  });

  it('lets project admins add a group by its name at the identity provider', async () => {
    const { user } = renderGroupRoles([], ['role.change'], 'Example');
    await user.type(await screen.findByLabelText('Add a group'), '/shop');
    await user.click(screen.getByRole('button', { name: 'Add group' }));
    await waitFor(() => expect(screen.getByLabelText('Add a group')).toHaveProperty('value', ''));
    const sent = jest.mocked(fetch).mock.calls.find(([, init]) => init?.method === 'POST');
    expect(JSON.parse(String(sent?.[1]?.body))).toEqual({ group: '/shop', role: 'viewer' });
  });

  it('trims a pasted name but does not truncate a long one', async () => {
    const { user } = renderGroupRoles([], ['role.change'], 'Example');
    const tooLong = 'g'.repeat(251);
    await user.click(await screen.findByLabelText('Add a group'));
    await user.paste(` ${tooLong} `);
    await user.click(screen.getByRole('button', { name: 'Add group' }));
    await waitFor(() => expect(screen.getByLabelText('Add a group')).toHaveProperty('value', ''));
    const sent = jest.mocked(fetch).mock.calls.find(([, init]) => init?.method === 'POST');
    expect(JSON.parse(String(sent?.[1]?.body))).toEqual({ group: tooLong, role: 'viewer' });
  });

  it('is read-only for other members', async () => {
    renderGroupRoles(['/shop'], [], 'Example');
    await screen.findByText('/shop');
    expect([screen.queryByLabelText('Add a group'), screen.queryByRole('button')]).toEqual([null, null]);
  });
});
