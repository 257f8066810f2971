import type { ValidationError } from './validation.types';

/**
 * Returns the first `maxErrors` distinct errors. Different errors under a very long field name look identical, because
 * their pointers are truncated. Such duplicates count toward the limit. Otherwise the loop would format every one of
 * them, each at a cost proportional to the length of the field name.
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
