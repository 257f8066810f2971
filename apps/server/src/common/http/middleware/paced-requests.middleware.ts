import type { NextFunction, Request, Response } from 'express';

/**
 * Requests started per event loop iteration. A lower value costs throughput, and a higher one makes iterations long.
 * Measured with a mixed load at 64 connections; see docs/reference/performance.md.
 */
const maxStartsPerIteration = 12;

/**
 * Starts requests in order, a few per event loop iteration. Each round trip to the database or the log waits for one
 * iteration. If a whole burst started at once, every iteration would last as long as the burst, and a request with five
 * round trips would wait for five such iterations.
 */
export function pacedRequests(limit = maxStartsPerIteration) {
  const waiting: NextFunction[] = [];
  let startedCount = 0;
  let isScheduled = false;

  const startNextBatch = (): void => {
    startedCount = Math.min(limit, waiting.length);
    isScheduled = startedCount > 0;
    if (isScheduled) setImmediate(startNextBatch);
    for (const start of waiting.splice(0, startedCount)) start();
  };

  return (_request: Request, _response: Response, next: NextFunction): void => {
    if (!isScheduled) {
      isScheduled = true;
      setImmediate(startNextBatch);
    }
    if (startedCount >= limit) return void waiting.push(next);
    startedCount++;
    next();
  };
}
