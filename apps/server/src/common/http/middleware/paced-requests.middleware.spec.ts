import type { Request, Response } from 'express';
import { pacedRequests } from './paced-requests.middleware';

const nextIteration = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

describe('pacedRequests', () => {
  const started: number[] = [];
  const send = (middleware: ReturnType<typeof pacedRequests>, n: number): void =>
    middleware({} as Request, {} as Response, () => started.push(n));

  beforeEach(() => (started.length = 0));

  it('starts a burst in order, a few requests per event loop iteration', async () => {
    const middleware = pacedRequests(3);
    for (let n = 1; n <= 7; n++) send(middleware, n);
    expect(started).toEqual([1, 2, 3]);
    await nextIteration();
    expect(started).toEqual([1, 2, 3, 4, 5, 6]);
    await nextIteration();
    expect(started).toEqual([1, 2, 3, 4, 5, 6, 7]);
  });

  it('does not let a new request overtake queued ones', async () => {
    const middleware = pacedRequests(2);
    for (let n = 1; n <= 4; n++) send(middleware, n);
    await nextIteration();
    send(middleware, 5);
    expect(started).toEqual([1, 2, 3, 4]);
    await nextIteration();
    expect(started).toEqual([1, 2, 3, 4, 5]);
  });

  it('starts a single request immediately, even after a burst', async () => {
    const middleware = pacedRequests(1);
    send(middleware, 1);
    await nextIteration();
    await nextIteration();
    send(middleware, 2);
    expect(started).toEqual([1, 2]);
  });
});
