/** In promotion order. */
const stages = ['base', 'unknown', 'development', 'staging', 'production'] as const;

type EnvironmentStage = (typeof stages)[number];

/** Words that contain a name for production but mean something else. */
const lookalikes = /(?:pre|non)[-_. ]?(?:prod|prd|live)|product(?!ion|iv)|deliver/gi;

/** Environments have no stored stage, so it follows from the name. Null stands for a base project. */
export function stageOfEnvironment(name: string | null): EnvironmentStage {
  if (!name) return 'base';
  if (/prod|prd|live/i.test(name.replace(lookalikes, ' '))) return 'production';
  if (/stag|pre|uat|accept/i.test(name)) return 'staging';
  return /test|qa|dev|sandbox|local/i.test(name) ? 'development' : 'unknown';
}

export const isProductionName = (name: string | null): boolean => stageOfEnvironment(name) === 'production';

export const stageRankOf = (name: string | null): number => stages.indexOf(stageOfEnvironment(name));

/** Sorts environments in promotion order, and by name within a stage. */
export const compareEnvironments = (a: string | null, b: string | null): number =>
  stageRankOf(a) - stageRankOf(b) || (a ?? '').localeCompare(b ?? '', 'en', { numeric: true });
