import type { ValidationError } from './validation.types';

/**
 * The first distinct errors. Errors below a long name all have the same shortened pointer, so their duplicates count
 * towards the limit: otherwise every one of them would be explained, at the cost of that name each.
 */
export function distinctErrors(errors: Iterable<ValidationError>, maxErrors: number): ValidationError[] {
  const distinct = new Map<string, ValidationError>();
  let hidden = 0;
  for (const error of errors) {
    const key = `${error.pointer}\n${error.keyword}\n${error.message}`;
    if (distinct.has(key) && error.pointer.endsWith('…')) hidden += 1;
    distinct.set(key, error);
    if (distinct.size + hidden >= maxErrors) break;
  }
  return [...distinct.values()];
}
