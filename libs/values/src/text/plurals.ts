/** Appends an `s` unless the count is 1. Released commands store this text, so the rule must not change. */
export const pluralize = (count: number, noun: string): string => (count === 1 ? noun : `${noun}s`);

/** Formats a count with its noun: `1 config`, `2 configs`. */
export const formatCount = (count: number, noun: string): string => `${count} ${pluralize(count, noun)}`;
