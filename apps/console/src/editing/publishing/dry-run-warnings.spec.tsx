/** @jest-environment ./apps/console/test/browser.cjs */
import { createMemoryHistory, createRootRoute, createRouter, RouterContextProvider } from '@tanstack/react-router';
import { screen } from '@testing-library/react';
import { mockApi, problem, renderPage } from '../../../test/render-page';
import { useDryRun } from '../../api/dry-run';
import { DryRunWarnings } from './dry-run-warnings';

afterEach(() => jest.restoreAllMocks());

const config = { projectId: 'shop', key: 'web' };
const preview = { ...config, changes: [], errors: [] };
const risk = (code: string, message: string, requestId?: string) => ({
  ...config,
  level: 'risk',
  code,
  message,
  requestId,
});
const Deletion = () => <DryRunWarnings dryRun={useDryRun([{ ...config, operation: 'delete' }])} />;
const findLines = async () => (await screen.findAllByRole('listitem')).map(({ textContent }) => textContent.trim());

function renderWarnings(response: unknown) {
  mockApi({ 'POST /v1/changesets': response });
  return renderPage(
    <RouterContextProvider router={createRouter({ routeTree: createRootRoute(), history: createMemoryHistory() })}>
      <Deletion />
    </RouterContextProvider>,
  );
}

it('shows risks before hints, as text, also with unknown codes', async () => {
  const warnings = [{ ...risk('new-hint', 'A typo?'), level: 'hint' }, risk('new-risk', '<b>Sale</b>')];
  renderWarnings({ items: [preview], warnings });
  const boxes = (await screen.findAllByRole('status')).map(({ textContent }) => textContent.trim());
  expect(boxes).toEqual(['This change is risky <b>Sale</b>', 'Hint A typo?']);
});

it('names a halted change request once, with its reason and a link', async () => {
  const affectedRequests = [
    { id: '1', title: 'Halted', publishAt: null, pointer: '', haltReason: 'Errors.' },
    { id: '2', title: 'Sale', publishAt: null, pointer: '' },
  ];
  renderWarnings({
    items: [{ ...preview, affectedRequests }],
    warnings: [risk('halted-change-repeated', 'A repeat.', '1')],
  });
  expect(await findLines()).toEqual(['A repeat. Reason: Errors. View that change request', '“Sale” also changes web']);
  expect(screen.getByRole('link').getAttribute('href')).toBe('/requests/1');
});

it.each([
  ['a rollback', [risk('temporary-value-restored', 'It returns.', '1')]],
  ['an update', []],
])('says once that %s restores a temporary value, and how to keep its expiry', async (_name, warnings) => {
  const expiryWarnings = [{ requestId: '1', kind: 'brings-back', message: 'It returns.', undoIndex: 7 }];
  renderWarnings({ items: [{ ...preview, expiryWarnings }], warnings });
  expect(await findLines()).toEqual([expect.stringContaining('It returns. To keep the expiry')]);
});

it('warns that a value replaced by a secret reference remains in the history', async () => {
  const changes = [
    { pointer: '/user', kind: 'changed', before: 'ada', after: 'ann' },
    { pointer: '/password', kind: 'changed', before: 'hunter2', after: { $secret: 'db' } },
  ];
  renderWarnings({ items: [{ ...preview, changes }] });
  expect((await screen.findByRole('alert')).textContent).toContain('the old value of web › password.');
});

it('says that the check failed, and shows the warnings after a retry', async () => {
  const result = { items: [preview], warnings: [risk('undo-incomplete', 'This undoes only part.')] };
  const { user } = renderWarnings(jest.fn().mockReturnValueOnce(problem(500, 'internal')).mockReturnValue(result));
  await screen.findByText('Could not check this change for warnings');
  await user.click(screen.getByRole('button', { name: 'Check again' }));
  await screen.findByText('This undoes only part.');
  expect(screen.queryByText(/^Could not check/)).toBeNull();
});
