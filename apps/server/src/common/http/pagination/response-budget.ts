import { jsonText } from '@config-guardian/values';
import type { InputError } from '../../problems/rejected';

/**
 * Tracks how much of MAX_RESPONSE_BYTES is left for a response's details: diffs, overrides and errors. All items share
 * one budget, because a per-item limit would be multiplied by the number of items.
 */
export class ResponseBudget {
  #remaining: number;

  constructor(maxBytes: number) {
    this.#remaining = maxBytes;
  }

  get remaining(): number {
    return this.#remaining;
  }

  /** Charges for a value that is sent whether or not it fits. */
  spend(value: unknown): void {
    this.#remaining = Math.max(0, this.#remaining - bytesOf(value));
  }

  /** Charges for the value if it fits. Otherwise the caller sends something shorter and marks it as truncated. */
  trySpend(value: unknown): boolean {
    return this.trySpendBytes(bytesOf(value));
  }

  trySpendBytes(bytes: number): boolean {
    if (bytes > this.#remaining) return false;
    this.#remaining -= bytes;
    return true;
  }

  /** Returns an item's errors, or a single placeholder if they do not fit. */
  fitErrors(pointer: string, errors: readonly InputError[]): readonly InputError[] {
    if (errors.length === 0 || this.trySpend(errors)) return errors;
    return [{ pointer, message: 'has errors that do not fit in this response; validate it separately' }];
  }
}

export const bytesOf = (value: unknown): number => Buffer.byteLength(jsonText(value));
