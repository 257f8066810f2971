import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { Api } from '../../api/api';
import { ApiError } from '../../api/api-error';
import type { Output } from '../shared/output';
import { Progress } from '../../terminal/progress';
import { findSchedules, hasActiveRequests, reportSchedules, reportStoppedSchedules } from './affected-requests';
import { listPendingIfPossible } from './remaining-requests';
import { previewWrite } from './write-preview';

const config = { projectId: 'shop', key: 'menu' };
const item = { ...config, operation: 'delete' } as const;

function rejectingWith(status: number, code: string) {
  const text = JSON.stringify({ type: `/problems/${code}`, code, detail: 'It failed.' });
  const fail = () => Promise.reject(new ApiError({ status, headers: {}, text }, 'http://127.0.0.1'));
  const message = jest.fn();
  const api = { get: fail, list: fail, check: fail } as unknown as Api;
  return { api, out: { message } as unknown as Output, targetFlags: '', message };
}

it('warns if the open change requests cannot be listed', async () => {
  const failing = rejectingWith(500, 'internal');
  await listPendingIfPossible(failing);
  expect(failing.message.mock.calls).toEqual([[expect.stringMatching(/^Warning: Could not check .*: It failed/)]]);
});

it('turns a failed preview into not-checked, unless the write gets the same error', async () => {
  const warningsAfter = async (status: number, code: string) =>
    (await previewWrite(rejectingWith(status, code), { items: [item] }, {})).warnings;
  expect(await warningsAfter(500, 'internal')).toMatchObject([{ code: 'not-checked' }]);
  expect(await warningsAfter(403, 'forbidden')).toEqual([]);
});

it('does not mistake a rejected lookup for the absence of change requests', async () => {
  const context = rejectingWith(500, 'internal');
  await reportSchedules(context, config, [{ id: '3f2a9c1e', title: 'Sale', publishAt: '2030-01-01T00:00:00Z' }]);
  expect(context.message).toHaveBeenCalledWith(expect.stringContaining('may still be scheduled'));
  await expect(hasActiveRequests(context, config)).rejects.toThrow('It failed.');
});

it('says that a schedule may have stopped if it cannot be looked up after the write', async () => {
  const context = rejectingWith(500, 'internal');
  const schedule = { id: '3f2a9c1e', title: 'Sale', publishAt: '2030-01-01T00:00:00Z', pointer: '/price' };
  await reportStoppedSchedules(context, [{ key: 'menu', affectedRequests: [schedule] }]);
  expect(context.message.mock.calls).toEqual([['Change request 3f2a9c1e (Sale) may no longer be scheduled.']]);
});

describe.each([
  ['hasActiveRequests', hasActiveRequests],
  ['findSchedules', findSchedules],
])('%s', (_name, lookUp) => {
  it('retries a quick failure, but not one that has kept the write waiting', async () => {
    let [nowMs, requestCount] = [0, 0];
    const node = createServer((_request, response) => {
      nowMs += ++requestCount === 1 ? 10 : 10_000;
      response
        .writeHead(503)
        .end('{"type":"/problems/not-ready","code":"not-ready","title":"The database is unavailable."}');
    });
    await once(node.listen(0, '127.0.0.1'), 'listening');
    const server = { url: `http://127.0.0.1:${(node.address() as AddressInfo).port}` };
    const api = new Api({ server, authorization: async () => 'Bearer test', renew: async () => false }, new Progress());
    const clock = jest.spyOn(process, 'uptime').mockImplementation(() => nowMs / 1_000);
    try {
      await expect(lookUp({ api }, config)).rejects.toThrow('The database is unavailable.');
      expect(requestCount).toBe(2);
    } finally {
      clock.mockRestore();
      node.close().closeAllConnections();
    }
  });
});
