/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import { mockApi } from '../../../test/render-page';
import { renderRoute } from '../../../test/render-route';
import { deleteDraft, saveDraft } from '../../editing/document/drafts';
import { AllDraftsScreen } from './drafts-screen';

afterEach(() => {
  jest.restoreAllMocks();
  deleteDraft({ projectId: 'shop', key: 'app' });
});

it('shows the text of a draft whose project cannot be opened, and discards it', async () => {
  mockApi({ 'GET /v1/projects/shop': { id: 'shop', name: 'shop', environment: null, parentId: null } });
  const { user } = renderRoute(AllDraftsScreen);
  saveDraft({ projectId: 'shop', key: 'app', baseVersion: 1, text: '1' });
  saveDraft({ projectId: 'new schema', key: 'content', baseVersion: 0, text: '{"type":"object"}' });
  expect((await screen.findByLabelText('draft of content')).textContent).toBe('{"type":"object"}');
  expect(screen.getAllByRole('link').map(({ textContent }) => textContent)).toEqual(['app']);
  await user.click(screen.getByLabelText('Discard content'));
  await user.click(screen.getByRole('button', { name: 'Discard' }));
  await waitFor(() => expect(screen.queryByLabelText('draft of content')).toBeNull());
});
