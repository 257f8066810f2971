import type { Check } from '../../../content/write-gate/stages.rules';

export const checkOutcomes = ['good', 'bad', 'unknown'] as const;

export interface CheckResult {
  readonly outcome: (typeof checkOutcomes)[number];
  /** The value that is closest to the bound or furthest beyond it. Null unless it is finite. */
  readonly value: number | null;
  readonly detail: string;
  readonly at: string;
}

export type Evaluation = Omit<CheckResult, 'at'>;

/** A stage needs this many good results in a row, and as many bad ones halt the rollout. */
export const requiredResults = 3;

/** Escapes a name for a regular expression. The result contains no quotes, so it cannot end a PromQL string. */
const escapeName = (name: string): string =>
  name.replaceAll(/[^\w:/@-]/gu, (character) =>
    /[.+*?()|{}$ ,=]/.test(character) ? `[${character}]` : `\\x{${character.codePointAt(0)?.toString(16)}}`,
  );

/** Comments are matched too, because a quote in a comment does not start a string. */
const stringOrComment = /`[^`]*`|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|#.*/g;

export function expandQuery(query: string, instances: readonly string[]): string {
  // An empty expression would match every series that lacks the label, so use one that matches nothing.
  const pattern = `(?:${instances.length === 0 ? 'a^' : [...new Set(instances)].sort().map(escapeName).join('|')})`;
  // PromQL unescapes backslashes in all strings except those in backticks.
  return query.replaceAll(stringOrComment, (text) =>
    text.replaceAll('$holders', () => (text.startsWith('`') ? pattern : pattern.replaceAll('\\', '\\\\'))),
  );
}

const maxDetailLength = 300;

export const unknownResult = (detail: string): Evaluation => ({
  outcome: 'unknown',
  value: null,
  detail: detail.slice(0, maxDetailLength),
});

interface QueryResponse {
  readonly status?: unknown;
  readonly error?: unknown;
  readonly warnings?: unknown;
  /** Set by VictoriaMetrics if some of its storage nodes did not respond. */
  readonly isPartial?: unknown;
  readonly data?: { readonly resultType?: unknown; readonly result?: unknown };
}

/** Prometheus sends samples as strings, and `Number` does not know its spelling of infinity. */
function parseSample(sample: unknown): number {
  const text: unknown = Array.isArray(sample) ? sample[1] : undefined;
  return typeof text === 'string' && text !== '' ? Number(text.replace(/Inf$/, 'Infinity')) : NaN;
}

/** Judges a response of Prometheus's `/api/v1/query`. */
export function evaluate({ max, min }: Check, response: unknown): Evaluation {
  const { status, error, warnings, isPartial, data } = (response ?? {}) as QueryResponse;
  if (status !== 'success')
    return unknownResult(`Prometheus returned an error: ${typeof error === 'string' ? error : 'no details'}`);
  const { resultType, result } = data ?? {};
  if (!Array.isArray(result) || (resultType !== 'vector' && resultType !== 'scalar'))
    return unknownResult('The query must return an instant vector or a scalar.');
  const samples =
    resultType === 'scalar' ? [result] : result.map((series: { value?: unknown } | null) => series?.value);
  const values = samples.map(parseSample).filter((value) => !Number.isNaN(value));
  const excessOf = (value: number): number =>
    Math.max(max === undefined ? -Infinity : value - max, min === undefined ? -Infinity : min - value);
  const [worst] = values.sort((a, b) => excessOf(b) - excessOf(a));
  if (worst === undefined)
    return unknownResult(samples.length === 0 ? 'The query returned no series.' : 'The query returned only NaN.');
  const value = Number.isFinite(worst) ? worst : null;
  if (excessOf(worst) > 0)
    return {
      outcome: 'bad',
      value,
      detail: max !== undefined && worst > max ? `${worst} is above ${max}.` : `${worst} is below ${min}.`,
    };
  if (isPartial === true) return unknownResult('Prometheus returned a partial result.');
  // Thanos lists informational annotations as warnings, although they do not affect the result.
  const warning = Array.isArray(warnings)
    ? warnings.map(String).find((text) => !text.startsWith('PromQL info:'))
    : undefined;
  if (warning !== undefined) return unknownResult(`Prometheus warned: ${warning}`);
  return value === null
    ? unknownResult('The query returned no finite value.')
    : { outcome: 'good', value, detail: `${value} is within the bounds.` };
}
