export interface Stage {
  /** The share of each app's instances that use the candidates. The last stage has 100. */
  readonly percent: number;
  readonly seconds: number;
}

/** A Prometheus query whose results must stay within bounds. */
export interface Check {
  readonly name: string;
  readonly query: string;
  readonly max?: number;
  readonly min?: number;
}

/** Every signal except failed responses. With `reads`, a stage does not wait for an instance to read the change. */
export const ignorableSignals = ['stalls', 'outcomes', 'calls', 'probes', 'refusals', 'latency', 'reads'] as const;
export type IgnorableSignal = (typeof ignorableSignals)[number];

export const defaultStages: readonly Stage[] = [10, 50, 100].map((percent) => ({ percent, seconds: 600 }));

export const stagesOf = ({ stages }: { readonly stages?: string | null }): readonly Stage[] | null =>
  stages ? (JSON.parse(stages) as Stage[]) : null;

export const checksOf = ({ checks }: { readonly checks?: string | null }): readonly Check[] =>
  checks ? (JSON.parse(checks) as Check[]) : [];

export const ignoreOf = ({ ignore }: { readonly ignore?: string | null | undefined }): readonly IgnorableSignal[] =>
  ignore ? (JSON.parse(ignore) as IgnorableSignal[]) : [];

/**
 * `requireWork: false` is stored as this entry of `ignore`, which approvals cover. Commands store the option itself only
 * if it is true.
 */
export const ignoredWork = 'work';

export const waivesWork = (options: Parameters<typeof ignoreOf>[0]): boolean =>
  ignoreOf(options).some((entry: string) => entry === ignoredWork);

/** Returns the list as the API shows it. */
export const ignoredSignalsOf = (options: Parameters<typeof ignoreOf>[0]): readonly IgnorableSignal[] =>
  ignoreOf(options).filter((entry: string) => entry !== ignoredWork);

/** Returns `requireWork` as the API takes it: undefined if the change request leaves it to its instances. */
export function workChoiceOf(
  options: Parameters<typeof ignoreOf>[0] & { readonly requireWork?: boolean | null },
): boolean | undefined {
  if (options.requireWork) return true;
  return waivesWork(options) ? false : undefined;
}

/** Formats stages as `cg --stages` accepts them. */
export const formatStages = (stages: readonly Stage[]): string =>
  stages.map(({ percent, seconds }) => `${percent}%/${seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`}`).join();

/**
 * Returns whether the stages are at least as cautious as the required ones: each required stage has its own match, in
 * order, that is no larger and no shorter. The last stages must match each other, as the final wait at 100%.
 */
export function satisfiesStages(stages: readonly Stage[], required: readonly Stage[]): boolean {
  let matched = 0;
  for (const [position, { percent, seconds }] of stages.entries()) {
    const next = required[matched];
    const isLastRequired = matched === required.length - 1;
    const isLastStage = position === stages.length - 1;
    if (!next || isLastRequired !== isLastStage) continue;
    if (percent > next.percent) return false;
    if (seconds >= next.seconds) matched += 1;
  }
  return matched === required.length;
}
