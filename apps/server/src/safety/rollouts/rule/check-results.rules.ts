// A check is a Prometheus query with bounds, which a rollout runs repeatedly in each stage. This file prepares the
// query, and judges one response. A result is `bad` if any value is out of bounds, and `good` only if the response is
// complete and all values are within them. Anything else is `unknown`.
import type { Check } from '../../../content/write-gate/stages.rules';

export const checkOutcomes = ['good', 'bad', 'unknown'] as const;

export interface CheckResult {
  readonly outcome: (typeof checkOutcomes)[number];
  /** The worst value of the response: furthest beyond a bound, or else closest to one. Null unless it is finite. */
  readonly value: number | null;
  readonly detail: string;
  /** When the query returned, as an ISO 8601 timestamp on the leader's clock. */
  readonly at: string;
}

export type Evaluation = Omit<CheckResult, 'at'>;

/**
 * A stage passes only after this many good results in a row. The rollout halts after this many bad results in one
 * stage, in a row or not.
 */
export const requiredResults = 3;

/** Escapes a name for a regular expression. The result contains no quotes, so it cannot end a PromQL string. */
const escapeName = (name: string): string => name.replaceAll(/[^\w:/@-]/gu, escapeCharacter);

/** Writes common punctuation in brackets, as in `[.]`, which is easier to read than the code points of the rest. */
function escapeCharacter(character: string): string {
  const isSafeInBrackets = /[.+*?()|{}$ ,=]/.test(character);
  return isSafeInBrackets ? `[${character}]` : `\\x{${character.codePointAt(0)?.toString(16)}}`;
}

/** A pattern that cannot match: an `a` before the start. An empty one would match every series that lacks the label. */
const matchesNothing = 'a^';

/** Comments are matched too, because a quote in a comment does not start a string. */
const stringOrComment = /`[^`]*`|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|#.*/g;

/** Replaces `$holders` in the query's strings with a regular expression for the instances that have the change. */
export function expandQuery(query: string, instances: readonly string[]): string {
  const names = [...new Set(instances)].sort().map(escapeName);
  const pattern = `(?:${names.length === 0 ? matchesNothing : names.join('|')})`;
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

/** A sample is `[time, "value"]`, and `Number` does not know Prometheus's spelling of infinity. */
function parseSample(sample: unknown): number {
  const text: unknown = Array.isArray(sample) ? sample[1] : undefined;
  return typeof text === 'string' && text !== '' ? Number(text.replace(/Inf$/, 'Infinity')) : NaN;
}

/** Judges a response of Prometheus's `/api/v1/query`. */
export function evaluate(check: Check, body: unknown): Evaluation {
  const response = (body ?? {}) as QueryResponse;
  if (response.status !== 'success') {
    const details = typeof response.error === 'string' ? response.error : 'no details';
    return unknownResult(`Prometheus returned an error: ${details}`);
  }
  const samples = samplesOf(response);
  if (!samples) return unknownResult('The query must return an instant vector or a scalar.');
  if (samples.length === 0) return unknownResult('The query returned no series.');
  const values = samples.map(parseSample).filter((value) => !Number.isNaN(value));
  const [worst] = values.sort((a, b) => distanceBeyondBounds(b, check) - distanceBeyondBounds(a, check));
  if (worst === undefined) return unknownResult('The query returned only NaN.');

  const value = Number.isFinite(worst) ? worst : null;
  if (distanceBeyondBounds(worst, check) > 0) return { outcome: 'bad', value, detail: describeViolation(worst, check) };
  // A bad value counts even in an incomplete response. A good result needs every series: a missing one may be bad.
  const incompleteness = describeIncompleteness(response);
  if (incompleteness !== undefined) return unknownResult(incompleteness);
  if (value === null) return unknownResult('The query returned no finite value.');
  return { outcome: 'good', value, detail: `${value} is within the bounds.` };
}

/** Returns undefined for a result that is neither a scalar nor an instant vector. */
function samplesOf({ data }: QueryResponse): readonly unknown[] | undefined {
  const { resultType, result } = data ?? {};
  if (!Array.isArray(result)) return undefined;
  if (resultType === 'scalar') return [result];
  if (resultType === 'vector') return result.map((series: { value?: unknown } | null) => series?.value);
  return undefined;
}

/** The result is positive only for a value that is out of bounds. */
function distanceBeyondBounds(value: number, { max, min }: Check): number {
  const aboveMax = max === undefined ? -Infinity : value - max;
  const belowMin = min === undefined ? -Infinity : min - value;
  return Math.max(aboveMax, belowMin);
}

const describeViolation = (value: number, { max, min }: Check): string =>
  max !== undefined && value > max ? `${value} is above ${max}.` : `${value} is below ${min}.`;

/** Returns why series may be missing from the response, if there is a reason to think so. */
function describeIncompleteness({ isPartial, warnings }: QueryResponse): string | undefined {
  if (isPartial === true) return 'Prometheus returned a partial result.';
  if (!Array.isArray(warnings)) return undefined;
  // Thanos lists informational annotations as warnings, although they do not affect the result.
  const warning = warnings.map(String).find((text) => !text.startsWith('PromQL info:'));
  return warning === undefined ? undefined : `Prometheus warned: ${warning}`;
}
