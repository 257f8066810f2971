/** Every step at which a node writes to its disk or its database. */
export const STEPS = [
  'log write',
  'log sync',
  'mark write',
  'mark sync',
  'install-end write',
  'install-end sync',
  'segment create',
  'segment remove',
  'directory sync',
  'batch begin',
  'batch move',
  'batch rows',
  'batch trim',
  'async commit',
  'sync commit',
  'write-through',
  'install begin',
  'install clear',
  'install rows',
  'install move',
  'install commit',
  'boot load',
  'boot write-through',
  'boot insert',
] as const;
export type Step = (typeof STEPS)[number];

/** The steps of a snapshot install, from its start marker to its end marker. */
export const INSTALL_STEPS: readonly Step[] = STEPS.filter((step) => /^(mark|install)/.test(step));

export const SIDES = ['before', 'after'] as const;
export type Side = (typeof SIDES)[number];

/** A crash affects only the process, the whole machine, or only the database. */
export const CRASH_KINDS = ['kill', 'power-loss', 'database-crash'] as const;
export type CrashKind = (typeof CRASH_KINDS)[number];

interface CrashPoint {
  readonly step: Step;
  readonly side: Side;
  readonly crashKind: CrashKind;
}

/** The next crash: the step, whether before or after it, and what crashes. */
export class CrashPlan {
  private point: CrashPoint | undefined;

  arm(point: CrashPoint | undefined): void {
    this.point = point;
  }

  /** Returns the crash planned for this point, if any. Each crash fires once. */
  take(step: Step, side: Side): CrashKind | undefined {
    const { point } = this;
    if (point?.step !== step || point.side !== side) return undefined;
    this.point = undefined;
    return point.crashKind;
  }
}

export type CrashCounts = Record<Step, Record<Side, number>>;

export const emptyCrashCounts = (): CrashCounts =>
  Object.fromEntries(STEPS.map((step) => [step, { before: 0, after: 0 }])) as CrashCounts;
