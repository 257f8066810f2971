import { Rejected } from '../problems/rejected';
import { JobStarved, PoolClosed, PoolFull } from './worker-pool';

/** Converts a `WorkerPool`'s overload and shutdown errors into rejections. Returns other errors unchanged. */
export function refusalOfPool(error: unknown): unknown {
  if (error instanceof PoolFull || error instanceof JobStarved)
    return new Rejected('overloaded', { detail: error.message, retryAfterSeconds: 1 });
  if (error instanceof PoolClosed) return new Rejected('not-ready', { detail: error.message, retryAfterSeconds: 1 });
  return error;
}
