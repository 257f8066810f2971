/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, postedBodies, problem, publishedChangesets, renderPage, withDryRun } from '../../../test/render-page';
import { Notices } from '../../ui/notices';
import { undoChanges } from './undo-changes';

const items = [{ projectId: 'shop', key: 'menu', operation: 'update', expectedVersion: 2, content: { a: 1 } }];
const plan = { items, preview: [], hasMore: false, reverts: 7, leftAlone: [] };

describe('undoChanges', () => {
  afterEach(() => jest.restoreAllMocks());

  const undo = async (responses: Record<string, unknown>, successMessage: string, isTargetShown = true) => {
    mockApi({
      'POST /v1/activity/7/undo': plan,
      'POST /v1/changesets': withDryRun(() => ({ id: 'c1' })),
      ...responses,
    });
    const page = renderPage(<Notices />);
    await undoChanges(() => [{ index: 7, title: 'Undo: Sale' }], {
      successMessage,
      isTargetShown,
    });
    return page;
  };

  it("sends the server's plan with reverts", async () => {
    await undo({}, 'All undone.');
    await screen.findByText('All undone.');
    expect(publishedChangesets()).toEqual([{ title: 'Redo: Sale', note: 'Redo: Sale', items, reverts: 7 }]);
  });

  it('applies a risky undo without asking, and then shows its risks', async () => {
    const warnings = [{ code: 'config-shrunk', level: 'risk', message: 'This shrinks menu.' }];
    await undo({ 'POST /v1/changesets': { id: 'c1', items: [], warnings } }, 'All undone.');
    expect(publishedChangesets()).toHaveLength(1);
    await screen.findByText('This shrinks menu.');
    await screen.findByText('All undone.');
  });

  it('asks before a partial undo, and does not report it as a success', async () => {
    const leftAlone = [{ projectId: 'shop', key: 'menu', pointer: '/b', reason: 'changed' }];
    const { user } = await undo({ 'POST /v1/activity/7/undo': { ...plan, leftAlone } }, 'Not shown.');
    await screen.findByText('This change can only be undone in part: menu › b was changed later.');
    expect(publishedChangesets()).toEqual([]);
    await user.click(screen.getByRole('button', { name: 'Undo the rest' }));
    await screen.findByText('Partly undone: menu › b was changed later.');
    expect(screen.queryByText('Not shown.')).toBeNull();
  });

  it.each([
    ['is risky', { items: [], warnings: [{ level: 'risk', message: 'This empties menu.' }] }, 'This empties menu.'],
    ['could not be checked', problem(500, 'internal'), 'Could not check it for warnings.'],
  ])('names a target that is not on the screen before an undo that %s', async (_name, dryRun, message) => {
    const respond = jest.fn().mockReturnValueOnce(dryRun).mockReturnValue({ id: 'c1' });
    const { user } = await undo({ 'POST /v1/changesets': respond }, 'All undone.', false);
    await screen.findByText(message);
    expect(postedBodies('/v1/changesets')).toMatchObject([{ dryRun: true, reverts: 7 }]);
    await user.click(screen.getByRole('button', { name: 'Undo now' }));
    await screen.findByText('All undone.');
  });

  it('offers to request approval for the same plan', async () => {
    const { user } = await undo(
      {
        'POST /v1/changesets': withDryRun(() => problem(403, 'approval-required')),
        'POST /v1/requests': problem(409, 'too-many-requests'),
      },
      'Not shown.',
    );
    await user.click(await screen.findByRole('button', { name: 'Request approval' }));
    await screen.findByText('too-many-requests');
    expect(postedBodies('/v1/requests')).toMatchObject([{ items, reverts: 7, publishOnApproval: true }]);
  });
});
