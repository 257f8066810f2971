/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, postedBodies, problem, publishedChangesets, renderPage, withDryRun } from '../../../test/render-page';
import type { ChangeItem } from '../../api/change-requests';
import { JsonText } from '../../json/json-text';
import { Notices } from '../../ui/notices';
import { type Proposal, PublishItems } from './publish-items';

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

describe('PublishItems', () => {
  afterEach(() => jest.restoreAllMocks());

  const validationError = { pointer: '/content/host', message: 'must match the pattern' };
  const previewsWithOneInvalid = [preview('shop', 'a'), preview('live', 'a'), preview('live', 'b', [validationError])];
  const renderDialog = (
    isInitiallySelected: boolean,
    previews = previewsWithOneInvalid,
    { respond, ...fields }: Partial<Proposal> & { respond?: () => unknown } = {},
  ) => {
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
      'POST /v1/changesets': withDryRun(respond ?? (() => ({ id: 'c1', index: 9 }))),
      'POST /v1/requests': { id: 'r1', state: 'open', projectIds: ['live'], approvals: [], approvalsNeeded: 1 },
    });
    const onClose = jest.fn();
    const proposal = {
      items: [item('shop', 'a'), item('live', 'a'), item('live', 'b')],
      preview: previews,
      hasMore: false,
      ...fields,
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
    return {
      ...renderPage(
        <>
          {dialog}
          {(respond ?? fields.leftAlone) && <Notices />}
        </>,
      ),
      onClose,
    };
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
    await screen.findByRole('checkbox', { name: /^production/ });
    const [live, invalid] = screen.getAllByRole('checkbox', { name: /^[ab]/ });
    expect(invalid).toHaveProperty('disabled', true);
    screen.getByText(/must match/);
    await user.click(live as HTMLElement);
    await user.click(await enabledButton('Replace in 1 config'));
    await waitFor(() => expect(onClose).toHaveBeenCalledTimes(1));
    expect(publishedChangesets()).toMatchObject([
      { title: 'Replace old with new', note: 'Replace old with new', items: [{ projectId: 'live', key: 'a' }] },
    ]);
    expect(publishedChangesets()[0]?.items).toHaveLength(1);
  });

  const validPreviews = [preview('shop', 'a'), preview('live', 'a'), preview('live', 'b')];

  it('reports how many configs were changed if a later changeset fails', async () => {
    const respond = jest.fn().mockReturnValueOnce({ index: 9 }).mockReturnValue(problem(409, 'version-conflict'));
    const batches = [[item('shop', 'a'), item('live', 'a')], [item('live', 'b')]];
    const { user } = renderDialog(true, validPreviews, { batches, respond });
    await user.click(await enabledButton('Replace in 3 configs'));
    await screen.findByText('Incomplete. replaced in 2 configs 1 config was not changed: version-conflict');
  });

  it('warns before undoing only some configs, and reports the change as partly undone', async () => {
    const { user } = renderDialog(true, validPreviews, { reverts: 7, leftAlone: [] });
    await screen.findByRole('checkbox', { name: /^production/ });
    await user.click(screen.getByRole('checkbox', { name: 'b' }));
    await screen.findByText(/^This undoes only a part of the change/);
    await user.click(await enabledButton('Replace in 2 changes'));
    await screen.findByText('Partly undone: 1 config was not undone.');
    const undo = { reverts: 7, items: [{ key: 'a' }, { key: 'a' }] };
    expect(postedBodies('/v1/changesets').at(-2)).toMatchObject({ ...undo, dryRun: true });
    expect(publishedChangesets()).toMatchObject([undo]);
  });

  it('warns if an undo turns values into overrides', async () => {
    renderDialog(true, validPreviews, { reverts: 7, leftAlone: [], newOverrides: [{ projectId: 'live', key: 'b' }] });
    const warning = await screen.findByRole('status', { name: 'The restored values become overrides' });
    expect(warning.textContent).toContain('A later promotion also changed b.');
  });

  it('names the secrets that a rollback leaves, and does not report success', async () => {
    const respond = () => ({ index: 9 });
    const { user } = renderDialog(true, validPreviews, { changedSecrets: ['password'], respond });
    await screen.findByText(/This secret has changed since then/);
    await user.click(await enabledButton('Replace in 3 configs'));
    await screen.findByText(/^Incomplete\. .* Set these again: password\.$/);
  });

  it('opens a change request if any item requires approval', async () => {
    const approval = { keyword: 'approval-required', message: 'needs an approval' };
    const step = { op: 'replace', path: '/host' } as const;
    const previews = [preview('shop', 'a'), preview('live', 'a', [approval]), preview('live', 'b')];
    const { user } = renderDialog(true, previews, {
      patches: [undefined, [{ ...step, value: new JsonText('"new"') }]],
    });
    await user.click(await enabledButton('Request approval'));
    await waitFor(() => expect(postedBodies('/v1/requests')).toHaveLength(1));
    expect(publishedChangesets()).toEqual([]);
    expect(postedBodies('/v1/requests')).toMatchObject([
      {
        title: 'Replace old with new',
        items: [
          { operation: 'update' },
          { key: 'a', operation: 'patch', patch: [{ ...step, value: 'new' }] },
          { key: 'b', operation: 'update' },
        ],
      },
    ]);
  });

  it('can start with every item selected, and deselect an environment', async () => {
    const { user } = renderDialog(true);
    await screen.findByRole('checkbox', { name: /^production/ });
    await screen.findByRole('button', { name: 'Replace in 2 configs' });
    await user.click(screen.getByRole('checkbox', { name: /^production ?: 1 of 2 configs/ }));
    await screen.findByRole('button', { name: 'Replace in 1 config' });
    expect(screen.getByRole('group', { name: 'Affected environments' }).textContent).not.toContain('production');
  });

  it('shows how many of the selected configs will be deleted', async () => {
    const deleted = { ...preview('live', 'a'), operation: 'delete', changes: [] };
    const { user } = renderDialog(true, [preview('shop', 'a'), deleted]);
    await screen.findByText('Deletes 1 config. Services will no longer be able to read it.');
    await screen.findByRole('checkbox', { name: /^production/ });
    await user.click(screen.getByRole('checkbox', { name: /will be deleted/ }));
    await waitFor(() => expect(screen.queryByText(/^Deletes/)).toBeNull());
  });
});
