import { jsonString, summaryParts } from './summary-parts';
import { subjectTypes } from './summary-wordings';

export interface ParsedSummary {
  /** The sentence to show, with its placeholders. */
  readonly template: string;
  /** The stored text of each placeholder. */
  readonly parts: Readonly<Record<string, string | undefined>>;
  /** The name that the subject had at the time, if the summary contains it. */
  readonly recordedName: string | undefined;
}

interface CompiledWording {
  readonly stored: string;
  readonly regex: RegExp;
  readonly template: string;
}

function compile(stored: string, namePattern: string): RegExp {
  const patternOf = (placeholder: string): string => {
    if (placeholder === 'name') return namePattern;
    if (placeholder === 'quotedName') return jsonString;
    const part = summaryParts[placeholder];
    if (!part) throw new Error(`the audit wording "${stored}" has the unknown placeholder ${placeholder}`);
    return part.pattern;
  };
  const source = stored.replace(/ \{(\w+)\?\}|\{(\w+)\}/g, (_all, optional: string | undefined, required: string) =>
    optional ? `(?: (?<${optional}>${patternOf(optional)}))?` : `(?<${required}>${patternOf(required)})`,
  );
  return new RegExp(`^${source}$`, 's');
}

const wordingsByType = new Map<string, readonly CompiledWording[]>(
  Object.entries(subjectTypes).map(([type, { wordings }]) => [
    type,
    Object.entries(wordings).map(([stored, template]) => ({ stored, regex: compile(stored, '.+?'), template })),
  ]),
);

function findWording(wordings: readonly CompiledWording[], summary: string): ParsedSummary | undefined {
  for (const { regex, template } of wordings) {
    const match = regex.exec(summary);
    if (!match) continue;
    const parts = match.groups ?? {};
    const { name, quotedName } = parts;
    return { template, parts, recordedName: quotedName === undefined ? name : (JSON.parse(quotedName) as string) };
  }
  return undefined;
}

/** Returns undefined if the summary has no wording. `summary` must not have a token name or a hash. */
export function parseSummary(
  subjectType: string,
  summary: string,
  currentName: string | null,
): ParsedSummary | undefined {
  const wordings = wordingsByType.get(subjectType) ?? [];
  const parsed = findWording(wordings, summary);
  if (parsed?.recordedName === undefined || currentName === null || parsed.recordedName === currentName) return parsed;
  if (!summary.includes(currentName)) return parsed;
  // An unquoted name may contain the words that follow it in a pattern, such as " like " or ": ".
  const exactWordings = wordings.map((wording) => ({
    ...wording,
    regex: compile(wording.stored, RegExp.escape(currentName)),
  }));
  return findWording(exactWordings, summary) ?? parsed;
}
