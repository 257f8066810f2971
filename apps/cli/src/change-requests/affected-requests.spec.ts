import type { Api } from '../api/api';
import { ApiError } from '../api/api-error';
import type { Output } from '../command-line/output';
import { checkPendingRequests, hasActiveRequests, previewItems, reportSchedules } from './affected-requests';
import { confirmPartialUndo } from './partial-undo';
import { listPendingIfPossible } from './remaining-requests';

const config = { projectId: 'shop', key: 'menu' };
const item = { ...config, operation: 'delete' } as const;

function rejectingWith(status: number, code: string) {
  const text = JSON.stringify({ code, detail: 'It failed.' });
  const fail = () => Promise.reject(new ApiError({ status, headers: {}, text }, 'http://127.0.0.1'));
  const message = jest.fn();
  const api = { get: fail, list: fail, check: fail } as unknown as Api;
  return { api, out: { message } as unknown as Output, targetFlags: '', message };
}

describe.each<[string, (context: ReturnType<typeof rejectingWith>) => Promise<unknown>]>([
  ['previewItems', (context) => previewItems(context, [item])],
  ['checkPendingRequests', (context) => checkPendingRequests(context, {}, { config, item: () => item })],
  ['listPendingIfPossible', (context) => listPendingIfPossible(context)],
  ['confirmPartialUndo', (context) => confirmPartialUndo(context, () => ({ items: [item] }), false)],
])('%s', (_name, check) => {
  it('warns about a rejected check, unless the server is too old for it', async () => {
    const [failing, older] = [rejectingWith(500, 'internal'), rejectingWith(400, 'validation-failed')];
    await Promise.all([failing, older].map(check));
    expect(failing.message.mock.calls).toEqual([[expect.stringMatching(/^Warning: Could not check .*: It failed/)]]);
    expect(older.message).not.toHaveBeenCalled();
  });
});

it('does not mistake a rejected lookup for the absence of change requests', async () => {
  const context = rejectingWith(500, 'internal');
  await reportSchedules(context, config, [{ id: '3f2a9c1e', title: 'Sale', publishAt: '2030-01-01T00:00:00Z' }]);
  expect(context.message).toHaveBeenCalledWith(expect.stringContaining('may still be scheduled'));
  await expect(hasActiveRequests(context, config)).rejects.toThrow('It failed.');
});
