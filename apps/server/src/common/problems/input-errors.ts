import { maxQuotedLength, shorten } from '@config-guardian/values';
import type { InputError } from './rejected';

/** The maximum number of errors in a response. The rest are only counted. */
export const maxErrors = 100;

const textFields = ['pointer', 'parameter', 'header', 'keyword', 'message', 'missing'] as const;

export function shortenError<E extends InputError>(error: E): E {
  const tooLong = textFields.filter((field) => (error[field]?.length ?? 0) > maxQuotedLength);
  return tooLong.reduce((shortened, field) => ({ ...shortened, [field]: shorten(shortened[field] ?? '') }), error);
}

/** The last entry of a list when validation stopped early. */
const stoppedEarlyError: InputError = { message: 'validation stopped here; there may be more errors' };

const describeOmitted = (count: number): string => `and ${count} more`;

/** The number of errors that an entry represents: the last entry of a truncated list counts the omitted ones. */
function countOf({ message }: InputError): number {
  const count = Number(/\d+/.exec(message)?.[0] ?? 1);
  return message === describeOmitted(count) ? count : 1;
}

/**
 * Collects input errors in constant memory: keeps the first hundred, shortened, and counts the rest. Use it wherever
 * the input determines the number of errors.
 */
export class ErrorList<E extends InputError = InputError> {
  readonly #errors: E[] = [];
  #omittedCount = 0;

  get isEmpty(): boolean {
    return this.#errors.length === 0;
  }

  get isFull(): boolean {
    return this.#errors.length === maxErrors;
  }

  add(error: E): void {
    if (this.isFull) this.#omittedCount += countOf(error);
    else this.#errors.push(shortenError(error));
  }

  addAll(errors: Iterable<E>): void {
    for (const error of errors) this.add(error);
  }

  /** Returns the collected errors, followed by an entry that counts the omitted ones. */
  toArray(): readonly (E | InputError)[] {
    return this.#omittedCount > 0 ? [...this.#errors, { message: describeOmitted(this.#omittedCount) }] : this.#errors;
  }

  /** Returns the errors for a caller that stopped validating because the list is full. The last entry reports that. */
  toTruncatedArray(): readonly (E | InputError)[] {
    return [...this.#errors.slice(0, maxErrors - 1), stoppedEarlyError];
  }
}

/** Returns the first hundred errors, plus an entry that counts the rest. */
export function limitErrors<E extends InputError>(errors: Iterable<E>): readonly (E | InputError)[] {
  const list = new ErrorList<E>();
  list.addAll(errors);
  return list.toArray();
}
