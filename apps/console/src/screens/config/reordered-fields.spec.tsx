/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../../test/render-page';
import { deleteDraft, draftOf } from '../../editing/document/drafts';
import { EditSession } from '../../editing/document/edit-session';
import { JsonText } from '../../json/json-text';
import { useDisabledReason } from './use-disabled-reason';
import { useDraftState } from './use-draft-state';

const current = { projectId: 'shop', key: 'reordered', version: 1, content: new JsonText('{"a":1,"b":2}') };
const reordered = '{"b":2,"a":1}';

const Reason = ({ session }: { session: EditSession }) => useDisabledReason(session, useDraftState(current, session));

describe('an edit that only reorders fields', () => {
  let session: EditSession;

  beforeEach(() => {
    session = new EditSession(current, current);
    session.document.replace(reordered);
  });
  afterEach(() => {
    jest.restoreAllMocks();
    deleteDraft(current);
  });

  it('explains why a config has nothing to publish', () => {
    mockApi({});
    expect(renderPage(<Reason session={session} />).container.textContent).toContain('field order');
  });

  it('is saved as a draft only where the order counts', () => {
    session.autosave()();
    expect(draftOf(current)).toBeUndefined();
    const schemaKey = { kind: 'schema', schemaId: 'ports' } as const;
    const schemaSession = new EditSession(schemaKey, current);
    schemaSession.document.replace(reordered);
    schemaSession.autosave()();
    expect(draftOf(schemaKey)?.text).toBe(reordered);
    deleteDraft(schemaKey);
  });
});
