/** @jest-environment ./apps/console/test/browser.cjs */
import { screen } from '@testing-library/react';
import { mockApi, renderPage } from '../../../test/render-page';
import { RevisionSecretsWarning } from './changed-secrets-warning';

const config = { projectId: 'shop', key: 'web', version: 2 };

afterEach(() => jest.restoreAllMocks());

it('names the secrets that have changed since a version', async () => {
  mockApi({ 'POST /v1/projects/shop/restorations': { items: [], changedSecrets: ['password'] } });
  renderPage(<RevisionSecretsWarning config={config} at="2026-01-31T12:00:00Z" text='{"$secret":"password"}' />);
  expect((await screen.findByRole('status')).textContent).toContain('This secret has changed since then: password.');
});
