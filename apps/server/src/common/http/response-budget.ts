import { jsonText } from '@config-guardian/values';
import type { InputError } from '../problems/rejected';

/**
 * The bytes of MAX_RESPONSE_BYTES that a response has left for details: differences, overrides and errors. All items of
 * the response share one budget, because a limit for each item would be multiplied by their number.
 */
export class ResponseBudget {
  #remaining: number;

  constructor(maxBytes: number) {
    this.#remaining = maxBytes;
  }

  get remaining(): number {
    return this.#remaining;
  }

  /** Accounts for a value that is sent whether it fits or not. */
  spend(value: unknown): void {
    this.#remaining = Math.max(0, this.#remaining - bytesOf(value));
  }

  /** Accounts for the value if it fits. Otherwise the caller sends something shorter, and marks it as shortened. */
  trySpend(value: unknown): boolean {
    const bytes = bytesOf(value);
    if (bytes > this.#remaining) return false;
    this.#remaining -= bytes;
    return true;
  }

  /** The errors of one item, or a single entry in their place if they do not fit. */
  fitErrors(pointer: string, errors: readonly InputError[]): readonly InputError[] {
    if (errors.length === 0 || this.trySpend(errors)) return errors;
    return [{ pointer, message: 'has errors that do not fit into this response: check it separately' }];
  }
}

const bytesOf = (value: unknown): number => Buffer.byteLength(jsonText(value));
