const maxReasonLength = 500;
/** A client may have cut its text off in the middle of a secret. Shorter beginnings would match ordinary text. */
const minPrefixLength = 4;
const mask = '***';

/** Replaces control and formatting characters, which could disturb a terminal or cannot be stored. */
export const toPlainText = (text: string): string => text.replaceAll(/[\p{Cc}\p{Cf}\p{Cs}]+/gu, ' ');

/** The forms in which error messages quote a value. The lines of a multi-line value may appear on their own. */
const formsOf = (value: string): readonly string[] => [
  value,
  JSON.stringify(value).slice(1, -1),
  encodeURIComponent(value),
  ...value.split(/\r?\n/).filter((line) => line.length >= 2 * minPrefixLength),
];

/** Makes an instance's reason for a rejection safe to store and show: it is untrusted, and may quote a secret. */
export function sanitizeReason(reason: string, secretValues: readonly string[]): string {
  const isSecret = new Uint8Array(reason.length);
  for (const form of new Set(secretValues.flatMap(formsOf))) {
    const start = form.slice(0, minPrefixLength);
    for (let at = reason.indexOf(start); start !== '' && at >= 0; at = reason.indexOf(start, at + 1))
      if (form.startsWith(reason.slice(at, at + form.length))) isSecret.fill(1, at, at + form.length);
  }
  let masked = '';
  for (let at = 0; at < reason.length; at++) masked += isSecret[at] ? (isSecret[at - 1] ? '' : mask) : reason[at];
  return toPlainText(masked.length > maxReasonLength ? `${masked.slice(0, maxReasonLength - 1)}…` : masked).trim();
}
