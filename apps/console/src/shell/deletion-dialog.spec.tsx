/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../test/render-page';
import type { DeletionPreview } from '../api/deletion';
import { DeletionDialog } from './deletion-dialog';

const path = '/v1/projects/p1';
const preview: DeletionPreview = {
  name: 'shop',
  configs: 3,
  instances: 2,
  environments: [{ projectId: 'p2', name: 'production', configs: 1, instances: 2 }],
  unreachableNodes: ['node-3'],
  restorableUntil: null,
};

describe('DeletionDialog', () => {
  afterEach(() => jest.restoreAllMocks());

  const open = (response: DeletionPreview) => {
    mockApi({ [`DELETE ${path}?dryRun=true`]: response });
    const onConfirm = jest.fn();
    const dialog = (
      <DeletionDialog kind="project" path={path} name="shop" onConfirm={onConfirm} onClose={() => undefined} />
    );
    return { ...renderPage(dialog), confirmed: onConfirm };
  };

  it('shows what will be deleted and what uses it, and requires typing the name of a project with a production environment', async () => {
    const { user, confirmed: onConfirm } = open(preview);
    const button = await screen.findByRole('button', { name: 'Delete' });
    const { textContent } = screen.getByRole('dialog');
    expect(textContent).toMatch(
      /shop\/production, 2 instances.*shop\/base, no connected instances.*unreachable or have just started: node-3.*plain HTTP.*3 configs in this project/,
    );
    expect(textContent).toContain('This cannot be undone.');
    await user.click(button);
    expect(onConfirm).not.toHaveBeenCalled();
    await user.type(screen.getByLabelText('Type shop to confirm'), 'shop');
    await user.click(button);
    expect(onConfirm).toHaveBeenCalledTimes(1);
  });

  it('does not offer to delete until the preview has loaded', async () => {
    mockApi({});
    renderPage(
      <DeletionDialog kind="project" path={path} name="shop" onConfirm={() => undefined} onClose={() => undefined} />,
    );
    await screen.findByRole('button', { name: /again/i });
    expect(screen.queryByRole('button', { name: 'Delete' })).toBeNull();
  });
});
