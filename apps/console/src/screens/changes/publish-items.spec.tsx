/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { answer, draw } from '../../../test/draw';
import type { WantedItem } from '../../api/requests';
import { JsonText } from '../../json/json-text';
import type { Proposal } from './publish-items';
import { PublishItems } from './publish-items';

const item = (projectId: string, key: string): WantedItem => ({
  ...{ projectId, key, operation: 'update', expectedVersion: 1, content: new JsonText('"new"') },
});
const preview = (projectId: string, key: string, errors: readonly object[] = []) => ({
  ...{ projectId, key, operation: 'update', version: 2, previousVersion: 1, previousSchema: null, schema: null },
  ...{
    changes: [{ pointer: '/host', kind: 'changed', before: new JsonText('"old"'), after: new JsonText('"new"') }],
    errors,
  },
});
const place = (id: string, environment: string | null = null) => ({
  id,
  name: environment ?? id,
  parentId: null,
  environment,
});

/** The bodies that the console has posted to this route. */
const written = (kind = 'changesets'): readonly { readonly items: readonly WantedItem[] }[] =>
  jest.mocked(fetch).mock.calls.flatMap(([url, { method, body } = {}]) => {
    return method === 'POST' && String(url).endsWith(`/v1/${kind}`) ? [JSON.parse(String(body))] : [];
  });

describe('PublishItems', () => {
  afterEach(() => jest.restoreAllMocks());

  const refusal = { pointer: '/content/host', message: 'must match the pattern' };
  const refused = [preview('shop', 'a'), preview('live', 'a'), preview('live', 'b', [refusal])];
  const open = (isAllChosen: boolean, previews = refused) => {
    const ofEach = Object.fromEntries(
      ['live', 'shop'].flatMap((id) => [
        [`GET /v1/projects/${id}/protection`, { approvals: 0, undoHours: 24, emergency: 'admin' }],
        [`GET /v1/projects/${id}/instances`, { items: [], unreachableNodes: [] }],
      ]),
    ) as Record<string, unknown>;
    answer({
      ...ofEach,
      'GET /v1/projects/live': place('live', 'production'),
      'GET /v1/projects/shop': place('shop'),
      'POST /v1/changesets': { id: 'c1' },
      'POST /v1/requests': { id: 'r1', state: 'open', projectIds: ['live'], approvals: [], approvalsNeeded: 1 },
    });
    const closed = jest.fn();
    const proposal = {
      items: [item('shop', 'a'), item('live', 'a'), item('live', 'b')],
      preview: previews,
      hasMore: false,
    };
    const dialog = (
      <PublishItems
        name={['test']}
        propose={() => Promise.resolve(proposal as Proposal)}
        title="Replace old with new"
        verb="Replace in"
        noun="the replacement"
        done={(what) => `replaced in ${what}`}
        nothing="Nothing"
        isAllChosen={isAllChosen}
        onClose={closed}
      />
    );
    return { ...draw(dialog), closed };
  };

  /** Waits for the button with this name to be enabled. */
  const ready = async (name: string): Promise<HTMLElement> => {
    const button = await screen.findByRole('button', { name });
    await waitFor(() => expect(button).toHaveProperty('disabled', false));
    return button;
  };

  it('publishes only the selected items, and never one that fails validation', async () => {
    const { user, closed } = open(false);
    await screen.findByText('Select at least one config');
    // Production comes first.
    await screen.findByText('production');
    const [live, refused] = screen.getAllByRole('checkbox', { name: /^[ab]/ });
    expect(refused).toHaveProperty('disabled', true);
    screen.getByText(/must match/);
    await user.click(live as HTMLElement);
    await user.click(await ready('Replace in 1'));
    await waitFor(() => expect(closed).toHaveBeenCalledTimes(1));
    expect(written()).toMatchObject([
      { title: 'Replace old with new', note: 'Replace old with new', items: [{ projectId: 'live', key: 'a' }] },
    ]);
    expect(written()[0]?.items).toHaveLength(1);
  });

  it('opens a change request if any item requires approval', async () => {
    const approval = { keyword: 'approval-required', message: 'needs an approval' };
    const { user } = open(true, [preview('shop', 'a'), preview('live', 'a', [approval]), preview('live', 'b')]);
    await user.click(await ready('Request approval'));
    await waitFor(() => expect(written('requests')).toHaveLength(1));
    expect(written()).toEqual([]);
    expect(written('requests')).toMatchObject([
      { title: 'Replace old with new', items: [{ projectId: 'shop' }, { key: 'a' }, { key: 'b' }] },
    ]);
  });

  it('can start with every item selected, and deselect them all', async () => {
    const { user } = open(true);
    await screen.findByText('production');
    await screen.findByRole('button', { name: 'Replace in 2' });
    await user.click(screen.getByRole('checkbox', { name: '2 of 3 configs' }));
    await screen.findByText('Select at least one config');
  });

  it('shows how many of the selected configs will be deleted', async () => {
    const deleted = { ...preview('live', 'a'), operation: 'delete', changes: [] };
    const { user } = open(true, [preview('shop', 'a'), deleted]);
    await screen.findByText('Deletes 1 config. Services will no longer be able to read it.');
    await user.click(screen.getByRole('checkbox', { name: /will be deleted/ }));
    await waitFor(() => expect(screen.queryByText(/^Deletes/)).toBeNull());
  });
});
