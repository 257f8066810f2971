// Compares the failed responses and stalls of an app's holders with those of its controls, and with their own past.
import { describeScope, excessOf, groupsOf, scaleToStage } from './comparison.rules';
import type { Finding } from './comparison.rules';
import { isLive, reportOf } from './evidence.rules';
import type { ObservedProcess, Role, SignalCounts, Signals } from './evidence.rules';
import type { AppView } from './losses.rules';
import type { AppProgress, Progress, SignalName } from './progress.rules';

interface Signal {
  readonly name: SignalName;
  readonly all: keyof SignalCounts;
  readonly bad: keyof SignalCounts;
  /** With a lower count, the result names the signal as not measured. */
  readonly minCount: number;
  readonly label: string;
}

const signals: readonly Signal[] = [
  { name: 'responses', all: 'responses', bad: 'failedResponses', minCount: 200, label: 'responses failed' },
  { name: 'stalls', all: 'seconds', bad: 'stalledSeconds', minCount: 60, label: 'seconds were stalled' },
];

// Instances differ even without a change, so a significant difference is not enough.
const toleratedShare = 0.03;
const toleratedFactor = 1.5;
const allowedShareOf = (usualShare: number): number => toleratedShare + toleratedFactor * usualShare;
const suspiciousExcess = 2;
const maxExcess = 7;
const sustainedMs = 120_000;
/** Without controls, only its duration tells a bad change from a passing incident. */
const sustainedWithoutControlsMs = 300_000;
/** Failures that begin long after the last pick are more likely an incident. */
const sustainedIfLateMs = 600_000;
const lateMs = 180_000;
const minPeerCount = 30;

/** The periods for which clients report their counts. */
export const signalWindowsOf = (
  rollout: Pick<Progress, 'stageMs'>,
): Readonly<Record<'warmUpMs' | 'recentMs' | 'totalMs', number>> => ({
  warmUpMs: scaleToStage(30_000, rollout),
  recentMs: scaleToStage(60_000, rollout),
  totalMs: scaleToStage(600_000, rollout),
});

export interface SignalVerdict extends Required<Pick<AppProgress, 'measured' | 'earlierShares' | 'failingSince'>> {
  readonly outlier: string | undefined;
  readonly findings: readonly Finding[];
}

/** Judges the whole app, and each of its groups. */
export function judgeSignals({ rollout, app, processes, now }: AppView): SignalVerdict {
  let { outlier } = app;
  const reporting = processes.filter((it) => reportOf(it)?.signals && isLive(it, now) && it.instance !== outlier);
  const whole = sumScope('', reporting);
  const groups = groupsOf(reporting).map(([group, members]) => sumScope(group, members));
  const measured: SignalName[] = [];
  const earlierShares = { ...app.earlierShares };
  const before = add(whole.holders.before, whole.controls.before);
  const failingSince: Partial<Record<SignalName, number>> = {};
  const findings: Finding[] = [];
  for (const signal of signals) {
    const { name, all, bad, minCount } = signal;
    if (app.measured?.includes(name) || whole.holders.total[all] >= minCount) measured.push(name);
    if (before[all] >= minCount) earlierShares[name] ??= before[bad] / before[all];
    const excessIn = (scope: Scope): number => currentExcessOf(signal, scope, whole, earlierShares[name]);
    const failing = [whole, ...groups].filter((scope) => app.isRead && excessIn(scope) >= suspiciousExcess);
    // The first finding is reported, so the only failing group goes before its app.
    for (const scope of failing.length === 2 ? failing.toReversed() : failing) {
      const since = (failingSince[name] = app.failingSince?.[name] ?? now);
      const hasLasted = (ms: number, lag = 0): boolean => now - since >= scaleToStage(ms, rollout) + Math.max(0, lag);
      const beganWell = ({ roleSince }: ObservedProcess): boolean => since - roleSince > scaleToStage(lateMs, rollout);
      const holders = scope.members.filter(({ role }) => role === 'holder');
      const withoutControlsMs = holders.every(beganWell) ? sustainedIfLateMs : sustainedWithoutControlsMs;
      const isSustained = hasLasted(whole.controls.total[all] > 0 ? sustainedMs : withoutControlsMs);
      if (isSustained && excessIn(scope) < maxExcess) continue;
      const alone = app.outlier === undefined ? findOnlyFailing(signal, holders, earlierShares[name]) : undefined;
      const isExcused = alone !== undefined && beganWell(alone);
      // The damage may be slow, so the stage waits until another holder has outlasted this one.
      if (isExcused && holders.some((it) => it !== alone && hasLasted(lateMs, it.roleSince - alone.roleSince)))
        outlier = alone.instance;
      const text = `${describeScope(app.app, scope.group)}: ${describeCounts(signal, scope)}.`;
      findings.push({ isConclusive: isSustained && !isExcused, text });
    }
  }
  return { measured, earlierShares, failingSince, outlier, findings };
}

/** Returns the holder with the most failures, if the others are busy enough to show that they do well. */
function findOnlyFailing({ all, bad }: Signal, holders: Scope['members'], usualShare = 0): ObservedProcess | undefined {
  const countOf = ({ report }: ObservedProcess): number => report?.signals?.total[bad] ?? 0;
  const [worst, ...others] = holders.toSorted((a, b) => countOf(b) - countOf(a));
  const { total } = sumSignals(others, 'holder');
  return total[all] >= minPeerCount && total[bad] <= allowedShareOf(usualShare) * total[all] ? worst : undefined;
}

interface Scope {
  readonly group: string;
  readonly members: readonly ObservedProcess[];
  readonly holders: Signals;
  readonly controls: Signals;
}

/** Returns 0 if the holders have recovered. */
function currentExcessOf({ all, bad }: Signal, { holders, controls }: Scope, whole: Scope, earlierShare = 0): number {
  const shareOf = (counts: SignalCounts): number => counts[bad] / Math.max(1, counts[all]);
  const allowedIn = (window: keyof Signals): number => {
    const controlShare = Math.max(shareOf(controls[window]), shareOf(whole.controls[window]));
    const usualShare = Math.max(controlShare, shareOf(holders.before), earlierShare);
    return allowedShareOf(usualShare) * holders[window][all];
  };
  return holders.recent[bad] < allowedIn('recent') ? 0 : excessOf(holders.total[bad], allowedIn('total'));
}

function describeCounts({ all, bad, label }: Signal, { holders, controls }: Scope): string {
  const format = (counts: SignalCounts): string =>
    `${counts[bad].toLocaleString('en-US')} of ${counts[all].toLocaleString('en-US')}`;
  const [others, side] = controls.total[all] > 0 ? [controls.total, 'without'] : [holders.before, 'before'];
  return `${format(holders.total)} ${label} with the change${others[all] > 0 ? `, ${format(others)} ${side}` : ''}`;
}

const sumScope = (group: string, members: readonly ObservedProcess[]): Scope => ({
  group,
  members,
  holders: sumSignals(members, 'holder'),
  controls: sumSignals(members, 'control'),
});

const noCounts: SignalCounts = { responses: 0, failedResponses: 0, seconds: 0, stalledSeconds: 0 };

const add = (a: SignalCounts, b: SignalCounts): SignalCounts => ({
  responses: a.responses + b.responses,
  failedResponses: a.failedResponses + b.failedResponses,
  seconds: a.seconds + b.seconds,
  stalledSeconds: a.stalledSeconds + b.stalledSeconds,
});

function sumSignals(processes: readonly ObservedProcess[], role: Role): Signals {
  const sum = { before: noCounts, total: noCounts, recent: noCounts };
  for (const { report } of processes) {
    if (report?.role !== role || !report.signals) continue;
    sum.before = add(sum.before, report.signals.before);
    sum.total = add(sum.total, report.signals.total);
    sum.recent = add(sum.recent, report.signals.recent);
  }
  return sum;
}
