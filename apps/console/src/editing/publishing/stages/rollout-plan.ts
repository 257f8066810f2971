import { Problem } from '../../../api/problem';
import type { Check, IgnorableSignal, Stage } from '../../../api/rollouts';

export const secondsPerUnit = { days: 86_400, hours: 3_600, minutes: 60, seconds: 1 } as const;
export type DurationUnit = keyof typeof secondsPerUnit;

/** The raw input values of a stage. */
export interface StageInput {
  readonly percent: string;
  readonly duration: string;
  readonly unit: DurationUnit;
}

export type CheckInput = Readonly<Record<keyof Check, string>>;

/** The stages, checks and options of a rollout, as the user edits them. The server validates them. */
export interface RolloutPlan {
  readonly stages: readonly StageInput[];
  readonly checks: readonly CheckInput[];
  readonly ignore: readonly IgnorableSignal[];
  /** Undefined requires work if an instance counts it. */
  readonly requireWork: boolean | undefined;
}

function toStageInput({ percent, seconds }: Stage): StageInput {
  const units = Object.keys(secondsPerUnit) as DurationUnit[];
  const unit = units.find((name) => seconds % secondsPerUnit[name] === 0) ?? 'seconds';
  return { percent: String(percent), duration: String(seconds / secondsPerUnit[unit]), unit };
}

interface PlanOptions {
  readonly checks?: readonly Check[] | undefined;
  readonly ignore?: readonly IgnorableSignal[] | undefined;
  readonly requireWork?: boolean | undefined;
}

export const toPlan = (
  stages: readonly Stage[],
  { checks = [], ignore = [], requireWork }: PlanOptions = {},
): RolloutPlan => ({
  stages: stages.map(toStageInput),
  checks: checks.map(({ name, query, min, max }) => ({ name, query, min: String(min ?? ''), max: String(max ?? '') })),
  ignore,
  requireWork,
});

interface PlanBody {
  readonly stages: Stage[];
  readonly checks: Check[];
  readonly ignore?: IgnorableSignal[];
  readonly requireWork?: boolean;
}

export const fromPlan = ({ stages, checks, ignore, requireWork }: RolloutPlan): PlanBody => ({
  stages: stages.map(({ percent, duration, unit }) => ({
    percent: Number(percent),
    seconds: Math.round(Number(duration) * secondsPerUnit[unit]),
  })),
  checks: checks.map(({ name, query, min, max }) => ({
    name,
    query,
    ...(max !== '' && { max: Number(max) }),
    ...(min !== '' && { min: Number(min) }),
  })),
  ...(ignore.length > 0 && { ignore: [...ignore] }),
  ...(requireWork !== undefined && { requireWork }),
});

/** Finds only the inputs that JSON cannot carry: a bound that is not a number would be sent as no bound at all. */
export function validatePlan({ stages, checks }: RolloutPlan): string | undefined {
  const areNumbers = (...texts: readonly string[]): boolean => texts.every((text) => Number.isFinite(Number(text)));
  if (!stages.every(({ percent, duration }) => areNumbers(percent, duration))) return 'Enter the stages as numbers';
  return checks.every(({ min, max }) => areNumbers(min, max)) ? undefined : 'Enter the bounds as numbers, such as 0.05';
}

/** The server's messages about stages and checks, by JSON pointer. Empty if the error is also about something else. */
export function planErrorsOf(error: unknown): ReadonlyMap<string, string> {
  const errors = error instanceof Problem ? (error.document?.errors ?? []) : [];
  const isAboutPlan = errors.every(({ pointer = '' }) => /^\/(stages|checks)\/\d/.test(pointer));
  return new Map(isAboutPlan ? errors.map(({ pointer = '', message }) => [pointer, message]) : []);
}

export function formatDuration(seconds: number): string {
  const { duration, unit } = toStageInput({ percent: 100, seconds });
  return `${duration} ${duration === '1' ? unit.slice(0, -1) : unit}`;
}

/** For example, `10% for 10 minutes, then 100% for 1 hour`. */
export const formatStages = (stages: readonly Stage[]): string =>
  stages.map(({ percent, seconds }) => `${percent}% for ${formatDuration(seconds)}`).join(', then ');

/** Says in one sentence how soon a rollout reaches all instances. */
export function describeReach(stages: readonly Stage[]): string {
  const totalOf = (counted: readonly Stage[]): string =>
    formatDuration(counted.reduce((sum, { seconds }) => sum + seconds, 0));
  const partialStages = stages.slice(0, -1);
  const [first, ...later] = partialStages.map(({ percent }) => `${percent}%`);
  if (first === undefined) return `Reaches all instances in one step, and watches them for ${totalOf(stages)}.`;
  const steps = [`${first} of the instances`, ...later, 'all'];
  return `Reaches ${steps.join(', then ')}, in ${totalOf(partialStages)}.`;
}

export const formatBounds = ({ min, max }: Pick<Check, 'min' | 'max'>): string =>
  [min !== undefined && `at least ${min}`, max !== undefined && `at most ${max}`].filter(Boolean).join(' and ');
