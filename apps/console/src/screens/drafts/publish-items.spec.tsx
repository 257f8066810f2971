/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import type { ChangeItem } from '../../api/change-requests';
import { JsonText } from '../../json/json-text';
import type { Proposal } from './publish-items';
import { PublishItems } from './publish-items';

const item = (projectId: string, key: string): ChangeItem => ({
  projectId,
  key,
  operation: 'update',
  expectedVersion: 1,
  content: new JsonText('"new"'),
});
const preview = (projectId: string, key: string, errors: readonly object[] = []) => ({
  projectId,
  key,
  operation: 'update',
  version: 2,
  previousVersion: 1,
  previousSchema: null,
  schema: null,

  changes: [{ pointer: '/host', kind: 'changed', before: new JsonText('"old"'), after: new JsonText('"new"') }],
  errors,
});
const project = (id: string, environment: string | null = null) => ({
  id,
  name: environment ?? id,
  parentId: null,
  environment,
});

/** The bodies that the console has posted to this route. */
const postedBodies = (kind = 'changesets'): readonly { readonly items: readonly ChangeItem[] }[] =>
  jest.mocked(fetch).mock.calls.flatMap(([url, { method, body } = {}]) => {
    return method === 'POST' && String(url).endsWith(`/v1/${kind}`) ? [JSON.parse(String(body))] : [];
  });

describe('PublishItems', () => {
  afterEach(() => jest.restoreAllMocks());

  const validationError = { pointer: '/content/host', message: 'must match the pattern' };
  const previewsWithOneInvalid = [preview('shop', 'a'), preview('live', 'a'), preview('live', 'b', [validationError])];
  const renderDialog = (isInitiallySelected: boolean, previews = previewsWithOneInvalid) => {
    const projectRoutes = Object.fromEntries(
      ['live', 'shop'].flatMap((id) => [
        [`GET /v1/projects/${id}/protection`, { approvals: 0, undoHours: 24, emergency: 'admin' }],
        [`GET /v1/projects/${id}/instances`, { items: [], unreachableNodes: [] }],
      ]),
    ) as Record<string, unknown>;
    mockApi({
      ...projectRoutes,
      'GET /v1/projects/live': project('live', 'production'),
      'GET /v1/projects/shop': project('shop'),
      'POST /v1/changesets': { id: 'c1' },
      'POST /v1/requests': { id: 'r1', state: 'open', projectIds: ['live'], approvals: [], approvalsNeeded: 1 },
    });
    const onClose = jest.fn();
    const proposal = {
      items: [item('shop', 'a'), item('live', 'a'), item('live', 'b')],
      preview: previews,
      hasMore: false,
    };
    const dialog = (
      <PublishItems
        queryKey={['test']}
        fetchProposal={() => Promise.resolve(proposal as Proposal)}
        title="Replace old with new"
        submitLabel="Replace in"
        undoLabel="the replacement"
        successMessage={(subject) => `replaced in ${subject}`}
        emptyMessage="Nothing"
        isInitiallySelected={isInitiallySelected}
        onClose={onClose}
      />
    );
    return { ...renderPage(dialog), onClose };
  };

  /** Waits for the button with this name to be enabled. */
  const enabledButton = async (name: string): Promise<HTMLElement> => {
    const button = await screen.findByRole('button', { name });
    await waitFor(() => expect(button).toHaveProperty('disabled', false));
    return button;
  };

  it('publishes only the selected items, and never one that fails validation', async () => {
    const { user, onClose } = renderDialog(false);
    await screen.findByText('Select at least one config');
    // Production comes first.
    await screen.findByText('production');
    const [live, invalid] = screen.getAllByRole('checkbox', { name: /^[ab]/ });
    expect(invalid).toHaveProperty('disabled', true);
    screen.getByText(/must match/);
    await user.click(live as HTMLElement);
    await user.click(await enabledButton('Replace in 1'));
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    expect(postedBodies()).toMatchObject([
      { title: 'Replace old with new', note: 'Replace old with new', items: [{ projectId: 'live', key: 'a' }] },
    ]);
    expect(postedBodies()[0]?.items).toHaveLength(1);
  });

  it('opens a change request if any item requires approval', async () => {
    const approval = { keyword: 'approval-required', message: 'needs an approval' };
    const { user } = renderDialog(true, [preview('shop', 'a'), preview('live', 'a', [approval]), preview('live', 'b')]);
    await user.click(await enabledButton('Request approval'));
    await waitFor(() => expect(postedBodies('requests')).toHaveLength(1));
    expect(postedBodies()).toEqual([]);
    expect(postedBodies('requests')).toMatchObject([
      { title: 'Replace old with new', items: [{ projectId: 'shop' }, { key: 'a' }, { key: 'b' }] },
    ]);
  });

  it('can start with every item selected, and deselect them all', async () => {
    const { user } = renderDialog(true);
    await screen.findByText('production');
    await screen.findByRole('button', { name: 'Replace in 2' });
    await user.click(screen.getByRole('checkbox', { name: '2 of 3 configs' }));
    await screen.findByText('Select at least one config');
  });

  it('shows how many of the selected configs will be deleted', async () => {
    const deleted = { ...preview('live', 'a'), operation: 'delete', changes: [] };
    const { user } = renderDialog(true, [preview('shop', 'a'), deleted]);
    await screen.findByText('Deletes 1 config. Services will no longer be able to read it.');
    await user.click(screen.getByRole('checkbox', { name: /will be deleted/ }));
    await waitFor(() => expect(screen.queryByText(/^Deletes/)).toBeNull());
  });
});
