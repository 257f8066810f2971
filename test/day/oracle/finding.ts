/** Each check is a part of the invariant whose number or letter it starts with. README.md states the invariants. */
export const checks = [
  '1 an outage is called worse',
  '1 an outage halts its rollout',
  '2 not green while an instance fails',
  '2 green after good work',
  '3 the culprit is a suspect',
  '3 a proven change is not likely',
  '4 Restore ends the outage',
  '4 Restore keeps proven changes',
  '5 a bad change reaches one instance',
  '5 harmless restarts complete',
  '6 a rollout confirms its recovery',
  '6 an app is called recovered',
  '6 no recovery while it fails',
  '7 a failing stage does not pass',
  '8 clean stops raise no alarm',
  '8 instance counts are exact',
  '8 harmless changes are not blamed',
  '9 never green without counts',
  'A no turn exceeds the limit',
  'B bad values reach one ready instance',
  'C no turn takes the last ready instance',
  'D the restarts converge',
  'E a failed start stays visible',
  'E a stop names its first bad change',
] as const;
export type Check = (typeof checks)[number];

/** The share of cases that may fail. It is zero for all other checks. */
export const toleratedShares: Partial<Record<Check, number>> = { '8 harmless changes are not blamed': 0.01 };

/** One occasion on which a check applied. */
export interface Finding {
  readonly check: Check;
  readonly at: number;
  /** Describes what went wrong. Absent if the check held. */
  readonly violation?: string | undefined;
  /** Names the condition under which the invariant cannot hold. The occasion is then not judged. */
  readonly exemption?: string | undefined;
  readonly measurement?: { readonly name: string; readonly ms: number } | undefined;
}
