/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { ContentUndoWarning, RevisionSecretsWarning } from './undo-warnings';

const config = { projectId: 'shop', key: 'web', version: 2 };

afterEach(() => jest.restoreAllMocks());

it('shows the warning of a dry run that undoes part of an approved change', async () => {
  mockApi({
    'GET /v1/projects/shop/protection': { approvals: 1 },
    'POST /v1/changesets': { valid: true, items: [{ partlyUndoes: { message: 'This undoes only part.' } }] },
  });
  renderPage(<ContentUndoWarning config={config} text="1" />);
  expect((await screen.findByRole('status')).textContent).toBe('This undoes only part.');
});

it('names the secrets that have changed since a version', async () => {
  mockApi({ 'POST /v1/projects/shop/restorations': { items: [], changedSecrets: ['password'] } });
  renderPage(<RevisionSecretsWarning config={config} at="2026-01-31T12:00:00Z" text='{"$secret":"password"}' />);
  expect((await screen.findByRole('status')).textContent).toContain('This secret has changed since then: password.');
});
