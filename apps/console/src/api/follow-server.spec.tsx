import { focusManager, QueryObserver, type QueryObserverOptions } from '@tanstack/react-query';
import { runningActions } from './actions';
import { requestJson } from './client';
import { followServer, showsStaleData } from './follow-server';
import { cheap, expensive, polled, snapshot } from './freshness';
import { login, type User } from './login';
import { queryClient } from './queries';
import { retryWrite } from './retry-write';

const pollMs = 2_000;
let node: { index: number; status: number; isBusy: boolean; role: string };
let requests: string[];
let isPaused: boolean;
let cleanUps: (() => void)[];

function respond(url: unknown): Promise<Response> {
  const name = String(url).split('/').at(-1) ?? '';
  requests.push(name);
  if (node.isBusy) node.index++;
  const status = name === 'me' ? 200 : node.status;
  const data = name === 'me' ? { roles: [node.role] } : node.index;
  const body = status === 200 ? data : { type: '/problems/failed', code: 'failed', status, detail: 'Failed.' };
  return Promise.resolve(Response.json(body, { status, headers: { 'X-Config-Index': String(node.index) } }));
}

/** Uses a query as a screen does. Its data is the log index at which it was read. */
async function open(name: string, options: Partial<QueryObserverOptions> = {}) {
  const queryFn = () => requestJson(`/v1/${name}`, {});
  const observer = new QueryObserver(queryClient, { queryKey: [name], queryFn, ...options });
  cleanUps.push(observer.subscribe(() => undefined));
  await jest.advanceTimersByTimeAsync(0);
  return observer;
}

async function countRequestsInAMinute(): Promise<Record<string, number>> {
  requests = [];
  await jest.advanceTimersByTimeAsync(60_000);
  return Object.fromEntries([...new Set(requests)].map((name) => [name, requests.filter((it) => it === name).length]));
}

async function changeAndPoll(change: Partial<typeof node> = {}): Promise<void> {
  node = { ...node, index: node.index + 1, ...change };
  await jest.advanceTimersByTimeAsync(pollMs);
}

beforeEach(async () => {
  jest.useFakeTimers({ doNotFake: ['nextTick', 'queueMicrotask'] });
  node = { index: 1, status: 200, isBusy: false, role: 'editor' };
  requests = [];
  isPaused = false;
  jest.spyOn(globalThis, 'fetch').mockImplementation(respond);
  login.state.set({ status: 'signedIn', user: { id: 'ada' } as User, accessToken: 'token', validUntil: Infinity });
  cleanUps = [followServer(() => isPaused)];
  await jest.advanceTimersByTimeAsync(0);
});

afterEach(() => {
  for (const cleanUp of cleanUps) cleanUp();
  queryClient.clear();
  focusManager.setFocused(undefined);
  jest.useRealTimers();
});

describe('following the server', () => {
  it('sends only its poll while nothing changes, and refetches everything but snapshots after a change', async () => {
    const queries = [await open('list'), await open('search', expensive), await open('preview', snapshot)];
    expect(await countRequestsInAMinute()).toEqual({ me: 30 });
    await changeAndPoll();
    expect(queries.map((query) => query.getCurrentResult().data)).toEqual([2, 2, 1]);
  });

  it('limits its requests while the server changes all the time, and sends none from a hidden tab', async () => {
    await open('config', cheap);
    await open('list');
    await open('search', expensive);
    await open('long', { queryFn: async () => ({ pages: [await requestJson('/v1/long', {}), 0, 0] }) });
    node.isBusy = true;
    expect(await countRequestsInAMinute()).toEqual({ me: 30, config: 30, list: 6, search: 1, long: 2 });
    await open('instances', polled('fast'));
    focusManager.setFocused(false);
    expect(await countRequestsInAMinute()).toEqual({});
  });

  it('catches up on a change during a cooldown, and waits for none after an action or a role change', async () => {
    const list = await open('list');
    await changeAndPoll();
    await changeAndPoll();
    expect(list.getCurrentResult().data).toBe(2);
    await jest.advanceTimersByTimeAsync(8_000);
    expect(list.getCurrentResult().data).toBe(3);
    node.index++;
    runningActions.set([]);
    await jest.advanceTimersByTimeAsync(0);
    expect(list.getCurrentResult().data).toBe(4);
    await changeAndPoll({ role: 'viewer' });
    expect(list.getCurrentResult().data).toBe(5);
  });

  it('shows a write outside of an action as soon as a pause ends, and on the next screen', async () => {
    const list = await open('list');
    await queryClient.fetchQuery({ queryKey: ['next'], queryFn: () => requestJson('/v1/next', {}) });
    isPaused = true;
    node.index++;
    await retryWrite(() => requestJson('/v1/write', { method: 'POST' }));
    await jest.advanceTimersByTimeAsync(500);
    expect(list.getCurrentResult().data).toBe(1);
    isPaused = false;
    await jest.advanceTimersByTimeAsync(100);
    expect([list, await open('next')].map((query) => query.getCurrentResult().data)).toEqual([2, 2]);
  });

  it('holds changes back while it is paused', async () => {
    const list = await open('list');
    isPaused = true;
    await changeAndPoll();
    expect(list.getCurrentResult().data).toBe(1);
    isPaused = false;
    await jest.advanceTimersByTimeAsync(pollMs);
    expect(list.getCurrentResult().data).toBe(2);
  });

  it.each([403, 404])('replaces data with a %d, which stays on screen until the data is back', async (status) => {
    const list = await open('list', cheap);
    await changeAndPoll({ status });
    expect(list.getCurrentResult()).toMatchObject({ data: undefined, error: { status } });
    expect([showsStaleData(), await countRequestsInAMinute()]).toEqual([false, { me: 30 }]);
    const slowResponse = () => new Promise((resolve) => setTimeout(resolve, 1_000, 3));
    list.setOptions({ ...list.options, queryFn: slowResponse });
    await changeAndPoll();
    expect(list.getCurrentResult()).toMatchObject({ isFetching: true, error: { status } });
    await jest.advanceTimersByTimeAsync(1_000);
    expect(list.getCurrentResult()).toMatchObject({ data: 3, error: null });
  });

  it.each([500, 503])('keeps data after a %d, and reports it as stale until a refetch succeeds', async (status) => {
    const list = await open('list');
    await changeAndPoll({ status });
    expect([list.getCurrentResult().data, showsStaleData()]).toEqual([1, true]);
    node.status = 200;
    await jest.advanceTimersByTimeAsync(10_000);
    expect([list.getCurrentResult().data, showsStaleData()]).toEqual([2, false]);
  });
});
