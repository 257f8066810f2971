/** @jest-environment ./apps/console/test/browser.cjs */
import { mockApi, renderPage } from '../../../test/render-page';
import { deleteDraft, draftOf } from '../../editing/document/drafts';
import { rebaseDraft } from '../../editing/document/rebase-draft';
import { editField } from './field-edits';

const config = { projectId: 'shop', key: 'app' };
const readDraft = () => [draftOf(config)?.baseVersion, JSON.parse(draftOf(config)?.text ?? 'null')];

describe('a draft that the table edits', () => {
  const unchanged = [1, { host: 'a', timeout: 7 }];
  beforeEach(async () => {
    renderPage(null);
    mockApi({
      'GET /v1/projects/shop/configs/app/revisions/1': { content: { host: 'a', timeout: 5 } },
      'GET /v1/projects/shop/configs/app/revisions/2': { content: { host: 'b', timeout: 5 } },
      'GET /v1/projects/shop/configs/app/revisions/3': { content: { host: 'b', timeout: 60 } },
    });
    deleteDraft(config);
    await editField(config, 1, '/timeout', '7');
  });
  afterEach(() => jest.restoreAllMocks());

  it('merges a newer version that changes other fields', async () => {
    await rebaseDraft(config, 2);
    expect(readDraft()).toEqual([2, { host: 'b', timeout: 7 }]);
  });

  it('takes an edit of another field during a conflict, and merges once an edit resolves it', async () => {
    await editField(config, 3, '/retries', '2');
    expect(readDraft()).toEqual([1, { host: 'a', timeout: 7, retries: 2 }]);
    await editField(config, 3, '/timeout', '60');
    expect(readDraft()).toEqual([3, { host: 'b', timeout: 60, retries: 2 }]);
  });

  it('stays discarded if that happens during a merge', async () => {
    const merge = rebaseDraft(config, 2);
    deleteDraft(config);
    await merge;
    expect(draftOf(config)).toBeUndefined();
  });

  it.each([
    // The later merge would not see an edit to the base version's value, and would replace it with theirs.
    ['conflicts with your draft', 3, '/host'],
    ['its parent is not an object', 1, '/host/name'],
  ])('is kept after the error "%s"', async (message, version, pointer) => {
    await expect(editField(config, version, pointer, '"a"')).rejects.toThrow(message);
    expect(readDraft()).toEqual(unchanged);
  });

  it('is kept if an edit does not fit in the storage', async () => {
    const storage = sessionStorage;
    jest.spyOn(globalThis, 'sessionStorage', 'get').mockReturnValue({
      getItem: (key: string) => storage.getItem(key),
      removeItem: (key: string) => storage.removeItem(key),
      setItem: (key: string, value: string) => {
        if (value.length > 1000) throw new Error('Quota exceeded');
        storage.setItem(key, value);
      },
    } as Storage);
    await expect(editField(config, 1, '/host', `"${'x'.repeat(1000)}"`)).rejects.toThrow('has no room');
    expect(readDraft()).toEqual(unchanged);
  });
});
