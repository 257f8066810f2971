import type { NextFunction, Request, Response } from 'express';

/**
 * Requests started per event loop iteration. A lower value costs throughput, and a higher one makes iterations long.
 * Measured with a mixed load at 64 connections; see docs/reference/performance.md.
 */
const startsPerTurn = 12;

/**
 * Starts requests in order, a few per event loop iteration. Each round trip to the database or the log waits for one
 * iteration. If a whole burst started at once, every iteration would last as long as the burst, and a request with five
 * round trips would wait for five of them.
 */
export function pacedRequests(limit = startsPerTurn) {
  const waiting: NextFunction[] = [];
  let startedInTurn = 0;
  let isTurnWatched = false;

  const nextTurn = (): void => {
    startedInTurn = Math.min(limit, waiting.length);
    isTurnWatched = startedInTurn > 0;
    if (isTurnWatched) setImmediate(nextTurn);
    for (const start of waiting.splice(0, startedInTurn)) start();
  };

  return (_request: Request, _response: Response, next: NextFunction): void => {
    if (!isTurnWatched) {
      isTurnWatched = true;
      setImmediate(nextTurn);
    }
    if (startedInTurn >= limit) return void waiting.push(next);
    startedInTurn++;
    next();
  };
}
