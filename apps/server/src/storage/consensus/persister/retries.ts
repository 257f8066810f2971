import { isNativeError } from 'node:util/types';
import { Backoff } from '@config-guardian/values';
import { errorText, isServerResponse, isTransient } from '../../database/transient-error';
import type { PersisterOptions } from './options';
import { Alarm } from './waiters';

type RetryOptions = Pick<PersisterOptions, 'initialBackoffMs' | 'maxBackoffMs' | 'maxRejections' | 'clock' | 'random'>;

/** The retry policy: wait indefinitely for an unavailable database, but give up on one that keeps rejecting a batch. */
export class PersisterRetries {
  readonly #alarm: Alarm;
  readonly #backoff: Backoff;
  #rejections = 0;

  constructor(private readonly options: RetryOptions) {
    this.#alarm = new Alarm(options.clock);
    this.#backoff = new Backoff(options.initialBackoffMs, options.maxBackoffMs, options.random);
  }

  reset(): void {
    this.#backoff.reset();
    this.#rejections = 0;
  }

  /** Records a failure. Returns the error to give up with, or undefined if the write should be retried. */
  recordFailure(error: unknown): Error | undefined {
    if (!isTransient(error)) return toPermanentError(error);
    if (!isServerResponse(error) || ++this.#rejections < this.options.maxRejections) return undefined;
    const text = `the database rejected the same batch ${this.#rejections} times in a row: ${errorText(error)}`;
    return new Error(text, { cause: error });
  }

  /** Half of the pause is random jitter, so that nodes that lost a database together do not all reconnect at once. */
  async pause(): Promise<void> {
    await this.#alarm.sleep(this.#backoff.next());
  }

  /** Ends the current pause, or makes the next one return immediately. */
  skipPause(): void {
    this.#alarm.ring();
  }
}

/** Names the table and the constraint but no values, because an error's detail may contain sensitive data. */
function toPermanentError(error: unknown): Error {
  if (!isNativeError(error)) return new Error(String(error));
  if (!('severity' in error)) return error;
  const { code, table, constraint } = error as { code?: string; table?: string; constraint?: string };
  const location = [table, constraint].filter(Boolean).join(', ');
  return new Error(
    `PostgreSQL cannot store the state: ${error.message} (SQLSTATE ${code}${location && `, ${location}`})`,
    {
      cause: error,
    },
  );
}
