/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { OwnerChoice } from './owner-choice';
import { useNewOwner } from './owners';

const role = (projectId: string, overrides: object = {}) => ({
  projectId,
  projectName: `the ${projectId}`,
  role: 'admin',
  ...overrides,
});
const [shop, mail] = [role('shop'), role('mail')];
const staging = role('staging', { parentId: 'shop' });

describe('the owner of a new schema', () => {
  afterEach(() => jest.restoreAllMocks());

  const renderOwnerChoice = async (currentUser: object, forProjectId?: string) => {
    mockApi({
      'GET /v1/auth/me': { isAdmin: false, roles: [], ...currentUser },
      'GET /v1/projects/staging': { id: 'staging', name: 'staging', parentId: 'shop' },
      'GET /v1/projects/shop': { id: 'shop', name: 'the shop', parentId: null },
      'GET /v1/projects?sort=name&limit=100': { items: [{ id: 'shop', name: 'the shop' }], nextCursor: null },
    });
    const Field = () => {
      const [owner, setOwner] = useNewOwner(forProjectId);
      return (
        <>
          <OwnerChoice value={owner} onChange={setOwner} />
          <output>{String(owner)}</output>
        </>
      );
    };
    const { user } = renderPage(<Field />);
    return { user, owner: (name: string) => screen.findByText(name, { selector: 'output' }) };
  };
  const queryOwnerSelect = () => screen.queryByRole('combobox', { name: 'Owner' });

  it('is the only project that the user administers, with no prompt', async () => {
    const { owner } = await renderOwnerChoice({ roles: [shop, staging, role('mail', { role: 'editor' })] });
    await owner('shop');
    expect(queryOwnerSelect()).toBeNull();
  });

  it('defaults to the base project of the environment, and can be changed', async () => {
    const { user, owner } = await renderOwnerChoice({ roles: [mail, shop] }, 'staging');
    await owner('shop');
    await user.click(queryOwnerSelect() as HTMLElement);
    await user.click(await screen.findByRole('option', { name: 'the mail' }));
    await owner('mail');
  });

  it('is what the input shows, not the selection that was typed over', async () => {
    const { user, owner } = await renderOwnerChoice({ roles: [mail, shop] }, 'staging');
    await owner('shop');
    const input = queryOwnerSelect() as HTMLInputElement;
    await user.clear(input);
    await user.type(input, 'the ma');
    await owner('undefined');
    expect(input.validationMessage).toBe('Select one of the options.');
    await user.keyboard('il{Enter}');
    await owner('mail');
    await user.clear(input);
    await user.keyboard('the shop{Tab}');
    await owner('shop');
    expect([input.value, input.validationMessage]).toEqual(['the shop', '']);
  });

  it('must be selected if the user administers several projects', async () => {
    const { owner } = await renderOwnerChoice({ roles: [mail, shop] });
    await owner('undefined');
    expect(queryOwnerSelect()).not.toBeNull();
  });

  it('defaults to the system for system administrators, who can pick any project', async () => {
    const { user, owner } = await renderOwnerChoice({ isAdmin: true });
    await owner('null');
    await user.click(queryOwnerSelect() as HTMLElement);
    await user.click(await screen.findByRole('option', { name: 'the shop' }));
    await owner('shop');
  });
});
