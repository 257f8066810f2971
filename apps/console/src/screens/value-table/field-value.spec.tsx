/** @jest-environment ./apps/console/test/browser.cjs */
import { screen, waitFor } from '@testing-library/react';
import type { ComponentProps } from 'react';
import { flushSync } from 'react-dom';
import { mockApi, renderPage } from '../../../test/render-page';
import { queryClient } from '../../api/queries';
import { Subject, useSubject } from '../../api/subject';
import { deleteDraft, draftOf } from '../../editing/document/drafts';
import { Notices } from '../../ui/notices';
import { FieldValue, waitForEdits } from './field-value';
import type { DraftValue } from './use-row-drafts';

const config = { projectId: 'shop', key: 'app' };
const published = new Subject<{ readonly version: number; readonly preview: string } | undefined>(undefined);

function Cell({ edited }: { readonly edited: DraftValue | undefined }) {
  const current = useSubject(published);
  const props = {
    row: { key: 'app', cells: [current] },
    column: { id: 'shop', environment: null, canEdit: true },
    position: 0,
    field: { pointer: '/timeout', values: [{ kind: 'number', ...current }] },
    edited,
  } as unknown as ComponentProps<typeof FieldValue>;
  return current && <FieldValue {...props} />;
}

/** Opens the input at version 1, and types. */
async function edit(text: string, edited?: DraftValue) {
  mockApi({
    'GET /v1/projects/shop/configs/app/revisions/1': { content: { timeout: 5 } },
    'GET /v1/projects/shop/configs/app/revisions/2': { content: { timeout: 60 } },
  });
  // Another file of the group may have cached these revisions.
  queryClient.clear();
  deleteDraft(config);
  published.set({ version: 1, preview: '5' });
  const { user } = renderPage([<Cell key="cell" edited={edited} />, <Notices key="notices" />]);
  await user.click(screen.getByRole('button'));
  if (text) await user.keyboard(text);
  return user;
}

afterEach(() => jest.restoreAllMocks());

const draftOfSeven = { baseVersion: 1, text: expect.stringContaining('7') };

it.each([
  ['stores no draft if nothing was typed', '', undefined],
  ['bases the draft on the version at which it opened', '7', expect.objectContaining(draftOfSeven)],
])('an input that is open during a change by another user %s', async (_name, text, draft) => {
  const user = await edit(text);
  flushSync(() => published.set({ version: 2, preview: '60' }));
  await user.click(document.body);
  await waitForEdits();
  expect(draftOf(config)).toEqual(draft);
});

it('saves a number in place of an incomplete one that the editor has left in the draft', async () => {
  const base = { version: 1, kind: 'number', preview: '5' };
  await edit('7{Enter}', { kind: 'string', preview: '1,5', text: '{"timeout":"1,5"}', base } as DraftValue);
  await waitForEdits();
  expect(JSON.parse(draftOf(config)!.text)).toEqual({ timeout: 7 });
});

it('saves valid text if another user deletes the field', async () => {
  await edit('7');
  published.set(undefined);
  await waitFor(() => expect(draftOf(config)).toMatchObject(draftOfSeven));
});

it('reports the loss of invalid text if another user deletes the field', async () => {
  await edit('x');
  published.set(undefined);
  await screen.findByText(/^The invalid input in app › timeout/);
});
