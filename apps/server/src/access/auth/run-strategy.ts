import type { Request } from 'express';

export interface RequestStrategy {
  authenticate(request: Request, options?: object): unknown;
}

/**
 * The callbacks through which a strategy reports its result. Passport adds them to a per-request copy of the strategy.
 */
interface StrategyCallbacks {
  success(user: unknown): void;
  fail(reason?: unknown): void;
  error(error: unknown): void;
  pass(): void;
}

/**
 * Runs a passport strategy for one request, as `passport-strategy` specifies, and returns the user. This bypasses
 * passport's process-wide registry, in which two nodes in one process would share strategies.
 */
export function runStrategy(
  strategy: RequestStrategy,
  request: Request,
  toError: (reason: unknown) => Error,
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const callbacks: StrategyCallbacks = {
      success: resolve,
      fail: (reason) => reject(toError(reason)),
      error: reject,
      pass: () => reject(toError(undefined)),
    };
    const requestStrategy = Object.assign(Object.create(strategy) as RequestStrategy, callbacks);
    requestStrategy.authenticate(request, {});
  });
}
