import { formatCount, type JsonValue, splitLines, textOf } from '@config-guardian/values';

/** A string or a template. */
export interface TextValue {
  readonly text: string;
  readonly isTemplate: boolean;
}

export const textValueJson = ({ text, isTemplate }: TextValue): string =>
  JSON.stringify(isTemplate ? { $template: text } : text);

/** Reads JSON text as a string or a template. Undefined for any other value. */
export function parseTextValue(json: string): TextValue | undefined {
  if (!/^\s*(?:"|\{\s*"\$template")/.test(json)) return undefined;
  const value = JSON.parse(json) as JsonValue;
  const text = textOf(value);
  return text === undefined ? undefined : { text, isTemplate: typeof value !== 'string' };
}

/** The two sides of a change to a text. A side is undefined if the value is absent there. */
export interface TextChange {
  readonly before: TextValue | undefined;
  readonly after: TextValue | undefined;
}

/** Returns the texts if the change is shown by lines: each side is a text or absent, and one has a line feed. */
export function textChangeOf(
  beforeJson: string | undefined,
  afterJson: string | undefined,
  isPlainData = false,
): TextChange | undefined {
  const sides = [beforeJson, afterJson].map((json) =>
    json === undefined ? undefined : (parseTextValue(json) ?? null),
  );
  const [before, after] = sides;
  if (before === null || after === null || (isPlainData && sides.some((side) => side?.isTemplate))) return undefined;
  return sides.some((side) => side?.text.includes('\n')) ? { before, after } : undefined;
}

/** Summarizes a multi-line text where there is nothing to compare it with. Undefined for any other value. */
export function summarizeText(json: string, isPlainData = false): string | undefined {
  const value = textChangeOf(undefined, json, isPlainData)?.after;
  if (!value) return undefined;
  const { length } = splitLines(value.text);
  return `a ${value.isTemplate ? 'template' : 'text'} of ${formatCount(length, 'line')}`;
}
