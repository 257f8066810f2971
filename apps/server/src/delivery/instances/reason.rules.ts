import { filteredFormsOf } from '../../content/secret-values/templates';

const maxReasonLength = 500;
const mask = '***';

/** Replaces control and formatting characters, which could disturb a terminal or cannot be stored. */
export const toPlainText = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ');

/** The forms in which error messages quote a value. None is shorter than the trimmed value. */
const formsOf = (value: string): readonly string[] =>
  [value, value.trim(), encodeURIComponent(value), ...filteredFormsOf(value)].filter((form) => form !== '');

/**
 * Makes an instance's text safe to store and show: it is untrusted, and may quote a secret. Only complete secrets are
 * masked. Masking a part would confirm a guess at it, so that a secret could be read letter by letter.
 */
export function sanitizeReason(reason: string, secretValues: readonly string[]): string {
  const isSecret = new Uint8Array(reason.length);
  const fitting = secretValues.filter((value) => value.trim().length <= reason.length);
  for (const form of new Set(fitting.flatMap(formsOf)))
    for (let at = reason.indexOf(form); at >= 0; at = reason.indexOf(form, at + 1))
      isSecret.fill(1, at, at + form.length);
  let masked = '';
  for (let at = 0; at < reason.length; at++) masked += isSecret[at] ? (isSecret[at - 1] ? '' : mask) : reason[at];
  return toPlainText(masked.length > maxReasonLength ? `${masked.slice(0, maxReasonLength - 1)}…` : masked).trim();
}
