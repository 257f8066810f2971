import { Rejected } from '../problems/rejected';
import { JobStarvedError, PoolClosedError, PoolFullError } from './worker-pool';

/** Converts a `WorkerPool`'s overload and shutdown errors into rejections. Returns other errors unchanged. */
export function toPoolRejection(error: unknown): unknown {
  if (error instanceof PoolFullError || error instanceof JobStarvedError)
    return new Rejected('overloaded', { detail: error.message, retryAfterSeconds: 1 });
  if (error instanceof PoolClosedError)
    return new Rejected('not-ready', { detail: error.message, retryAfterSeconds: 1 });
  return error;
}
