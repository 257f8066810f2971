// Replays the calls of the rules that record-rules.cjs has recorded in the nodes.
//
// The replay carries its own ledgers from step to step. Everything else is as recorded: the reports, and the windows and
// rollouts in the log. After the first different verdict, the steps therefore see a log that these rules would not
// have written.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { deserialize } from 'node:v8';
import recordedRules from './recorded-rules.json';

type Fields = Readonly<Record<string, unknown>>;
export type Rule = (...args: readonly unknown[]) => Fields;

interface RuleCall {
  readonly rule: string;
  /** In milliseconds since the epoch. */
  readonly at: number;
  /** An argument, or one of its fields, may be an `Origin`. */
  readonly args: readonly unknown[];
  /** The rule's `verdictFields` of its result. */
  readonly verdict: Fields;
}

/** Stands for the result of an earlier call in the same process, or for one of its fields. */
interface Origin {
  readonly resultOf: number;
  readonly field?: string;
}

/** The recorded bytes of each node process, by its name. */
export type RuleCallFiles = ReadonlyMap<string, Buffer>;

export interface Difference {
  readonly at: number;
  /** The rule, and the first field of its verdict that differs, such as `judge.outcome.kind`. */
  readonly path: string;
  readonly recorded: unknown;
  readonly replayed: unknown;
}

export interface Replay {
  readonly callCounts: ReadonlyMap<string, number>;
  /** One for each call whose verdict differs, in the order of time. */
  readonly differences: readonly Difference[];
}

export const readRuleCallFiles = (directory: string): RuleCallFiles =>
  new Map(readdirSync(directory).map((name) => [name, readFileSync(join(directory, name))]));

export function loadRules(): ReadonlyMap<string, Rule> {
  const load = createRequire(__filename);
  return new Map(recordedRules.map(({ name, file }) => [name, load(`../../../${file}.ts`)[name]]));
}

export function replayRuleCalls(files: RuleCallFiles, rules: ReadonlyMap<string, Rule>): Replay {
  const callCounts = new Map<string, number>();
  const differences: Difference[] = [];
  for (const bytes of files.values()) {
    const results: Fields[] = [];
    for (const { rule, at, args, verdict } of parseCalls(bytes)) {
      const result = rules.get(rule)!(...args.map((argument) => resolveArgument(argument, results)));
      results.push(result);
      callCounts.set(rule, (callCounts.get(rule) ?? 0) + 1);
      const field = Object.keys(verdict).find((name) => !isDeepStrictEqual(verdict[name], result[name]));
      if (field) differences.push({ at, ...narrowDifference(`${rule}.${field}`, verdict[field], result[field]) });
    }
  }
  return { callCounts, differences: differences.toSorted((a, b) => a.at - b.at) };
}

function* parseCalls(bytes: Buffer): Generator<RuleCall> {
  for (let start = 4; start <= bytes.length;) {
    const end = start + bytes.readUInt32BE(start - 4);
    // The node was killed while it wrote this entry.
    if (end > bytes.length) return;
    yield deserialize(bytes.subarray(start, end)) as RuleCall;
    start = end + 4;
  }
}

const isObject = (value: unknown): value is Fields => typeof value === 'object' && value !== null;
const isOrigin = (value: unknown): value is Origin => isObject(value) && 'resultOf' in value;

function resolveArgument(argument: unknown, results: readonly Fields[]): unknown {
  const resolve = (value: unknown): unknown => {
    if (!isOrigin(value)) return value;
    const result = results[value.resultOf];
    return value.field === undefined ? result : result?.[value.field];
  };
  const hasOrigins = isObject(argument) && Object.values(argument).some(isOrigin);
  if (!hasOrigins) return resolve(argument);
  return Object.fromEntries(Object.entries(argument).map(([field, value]) => [field, resolve(value)]));
}

/** Descends into two different values for as long as one field explains the difference. */
function narrowDifference(path: string, recorded: unknown, replayed: unknown): Omit<Difference, 'at'> {
  if (!isObject(recorded) || !isObject(replayed)) return { path, recorded, replayed };
  const fields = [...Object.keys(recorded), ...Object.keys(replayed)];
  const field = fields.find((name) => !isDeepStrictEqual(recorded[name], replayed[name]));
  if (field === undefined) return { path, recorded, replayed };
  return narrowDifference(`${path}.${field}`, recorded[field], replayed[field]);
}
