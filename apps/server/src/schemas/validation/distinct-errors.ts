import type { ValidationError } from './validation.types';

/**
 * Returns the first distinct errors. Errors under a long field name share one truncated pointer, so their duplicates
 * count toward the limit. Otherwise all of them would be formatted, each at a cost proportional to that name.
 */
export function distinctErrors(errors: Iterable<ValidationError>, maxErrors: number): ValidationError[] {
  const distinct = new Map<string, ValidationError>();
  let truncatedDuplicates = 0;
  for (const error of errors) {
    const key = `${error.pointer}\n${error.keyword}\n${error.message}`;
    if (distinct.has(key) && error.pointer.endsWith('…')) truncatedDuplicates += 1;
    distinct.set(key, error);
    if (distinct.size + truncatedDuplicates >= maxErrors) break;
  }
  return [...distinct.values()];
}
