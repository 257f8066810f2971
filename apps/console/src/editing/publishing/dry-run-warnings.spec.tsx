/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { DryRunWarnings } from './dry-run-warnings';

afterEach(() => jest.restoreAllMocks());

it('warns about a partial undo and an affected change request with one dry run', async () => {
  const config = { projectId: 'shop', key: 'web' };
  const affectedRequests = [{ id: '1', title: 'Sale', publishAt: null, pointer: '' }];
  const preview = { ...config, errors: [], affectedRequests, partlyUndoes: { message: 'This undoes only part.' } };
  const dryRun = jest.fn(() => ({ valid: true, items: [preview] }));
  mockApi({ 'POST /v1/changesets': dryRun });
  renderPage(<DryRunWarnings items={[{ ...config, operation: 'delete' }]} />);
  const warnings = (await screen.findAllByRole('status')).map(({ textContent }) => textContent);
  expect(warnings).toEqual(['This undoes only part.', expect.stringContaining('“Sale” also changes web')]);
  expect(dryRun).toHaveBeenCalledTimes(1);
});

it('says that a restore brings back a temporary value, and how to keep its expiry', async () => {
  const config = { projectId: 'shop', key: 'web' };
  const expiryWarnings = [{ requestId: '1', kind: 'brings-back', message: 'This brings back a value.', undoIndex: 7 }];
  mockApi({ 'POST /v1/changesets': () => ({ valid: true, items: [{ ...config, errors: [], expiryWarnings }] }) });
  renderPage(<DryRunWarnings items={[{ ...config, operation: 'create' }]} />);
  expect((await screen.findByRole('status')).textContent).toContain('This brings back a value. To keep the expiry');
});

it('says that the check failed, and shows the warnings after a retry', async () => {
  const config = { projectId: 'shop', key: 'web' };
  const items = [{ ...config, errors: [], partlyUndoes: { message: 'This undoes only part.' } }];
  const dryRun = jest.fn().mockReturnValueOnce(problem(500, 'internal')).mockReturnValue({ items });
  mockApi({ 'POST /v1/changesets': dryRun });
  const { user } = renderPage(<DryRunWarnings items={[{ ...config, operation: 'delete' }]} />);
  await screen.findByText('Could not check this change for warnings');
  await user.click(screen.getByRole('button', { name: 'Check again' }));
  await screen.findByText('This undoes only part.');
  expect(screen.queryByText(/^Could not check/)).toBeNull();
});
