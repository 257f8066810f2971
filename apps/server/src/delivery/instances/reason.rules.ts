// Checks and cleans the free text that instances report, such as the reason why they rejected a value. Such text is
// untrusted, and can quote a secret.
import { filteredFormsOf } from '../../content/secret-values/templates';

const maxReasonLength = 500;

/** Replaces control and formatting characters, which could disturb a terminal or cannot be stored. */
export const toPlainText = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ');

/**
 * The forms in which error messages quote a value. None is shorter than the trimmed value, so the callers skip a secret
 * that is too long to occur in the text.
 */
const formsOf = (value: string): readonly string[] =>
  [value, value.trim(), encodeURIComponent(value), ...filteredFormsOf(value)].filter((form) => form !== '');

/**
 * Whether the text contains a complete secret. Matching a part would confirm a guess at it, so that a secret could be
 * read letter by letter.
 */
export const quotesSecret = (text: string, secretValues: readonly string[]): boolean =>
  secretValues
    .filter((value) => value.trim().length <= text.length)
    .flatMap(formsOf)
    .some((form) => text.includes(form));

/** Like `quotesSecret`, for many short strings. The cost of a check does not depend on the number of secrets. */
export function createShortTextCheck(secretValues: readonly string[], maxLength: number): (text: string) => boolean {
  const shortValues = secretValues.filter((value) => value.trim().length <= maxLength);
  const forms = new Set(shortValues.flatMap(formsOf).filter((form) => form.length <= maxLength));
  const lengths = new Set(Array.from(forms, (form) => form.length));
  return (text) => {
    for (const length of lengths)
      for (let start = 0; start + length <= text.length; start++)
        if (forms.has(text.slice(start, start + length))) return true;
    return false;
  };
}

/** Makes an instance's untrusted text safe to store and show. */
export const toBoundedText = (text: string): string =>
  toPlainText(text.length > maxReasonLength ? `${text.slice(0, maxReasonLength - 1)}…` : text).trim();
