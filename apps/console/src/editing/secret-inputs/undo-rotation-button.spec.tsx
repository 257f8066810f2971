/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import type { ApiSchemas } from '../../api/client';
import { Notices } from '../../ui/notices';
import { UndoRotationButton } from './undo-rotation-button';

afterEach(() => jest.restoreAllMocks());

it('shows no raw conflict, and replaces its confirmation with the emergency dialog', async () => {
  const undo = jest.fn().mockReturnValueOnce(problem(409, 'version-conflict'));
  mockApi({ 'POST /v1/projects/shop/secrets/db/undo': undo.mockReturnValue(problem(403, 'approval-required')) });
  const secret = { projectId: 'shop', name: 'db', version: 2 } as ApiSchemas['RotatedSecretDto'];
  const { user } = renderPage([<UndoRotationButton key="button" secret={secret} />, <Notices key="notices" />]);
  await user.click(screen.getByText('Undo'));
  const button = screen.getByRole('button', { name: 'Undo' });
  await user.click(button);
  await waitFor(() => expect([undo.mock.calls.length, button.hasAttribute('disabled')]).toEqual([1, false]));
  expect(screen.queryByText('version-conflict')).toBeNull();
  await user.click(button);
  await screen.findByText('Undo without approval');
  expect(screen.getAllByRole('dialog')).toHaveLength(1);
});
