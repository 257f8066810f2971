// Checks and cleans the free text that instances report, such as the reason why they rejected a value. Such text is
// untrusted, and can quote a secret.
import { filteredFormsOf } from '../../content/secret-values/templates';

const maxReasonLength = 500;

/** Replaces control (Cc) and format (Cf) characters, which disturb terminals, and unstorable lone surrogates (Cs). */
export const toPlainText = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ');

/**
 * The forms in which an error message can quote a secret. `filteredFormsOf` gives the encodings that a template can
 * apply, such as base64. No form is shorter than the trimmed value, so a longer value than the text cannot occur in it.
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

/**
 * Returns a check like `quotesSecret`, for texts of at most `maxLength` characters. It looks up each substring of the
 * text in a set, so its cost does not depend on the number of secrets.
 */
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

/** Shortens a text and removes its control characters. It does not hide secrets: check with `quotesSecret`. */
export const toBoundedText = (text: string): string =>
  toPlainText(text.length > maxReasonLength ? `${text.slice(0, maxReasonLength - 1)}…` : text).trim();

/** Replaces a reason that may quote a secret. */
export const withheldText = "See the instance's log. The reason is not shown here, because it may quote a secret.";
