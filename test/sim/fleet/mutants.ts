import type { Mutant } from '../mutants';

/** The rule without one of its parts, and the goal that must then fail. */
export type FleetMutant = Mutant & { readonly goal: string };

const without = (name: string, file: string, find: string, replace: string, goal: string): FleetMutant => ({
  name,
  file: `apps/server/src/safety/${file}.ts`,
  find,
  replace,
  goal,
});

const withoutSignal = (signal: string, goal: string): FleetMutant =>
  without(`the signal ${signal}`, 'judging/failures.rules', 'trial.ignore.some', `['${signal}'].some`, goal);

const lateHalt = 'every-holder: not halted in stage 1';
const lateStartupHalt = 'startup-bad: not halted in stage 1';
const secondPick = 'startup-bad: picked a second instance';
const falseHalt = 'good: halted';
const falseSignal = 'good: halted for responses or stalls';
const crashLoop = 'good: blamed an earlier crash loop';

export const fleetMutants: readonly FleetMutant[] = [
  without('repeated losses', 'judging/losses.rules', '(isRepeated || ', '(', lateHalt),
  without('sudden losses', 'judging/losses.rules', ' || isSudden', '', 'every-holder: instant, not halted in 90 s'),
  without('permanent losses', 'judging/losses.rules', ' || isPermanent', '', lateHalt),
  without('replacements', 'judging/losses.rules', 'replaced.has(process)', 'false', 'good: blamed a redeployment'),
  without(
    'the excuse of another rollout',
    'judging/losses.rules',
    ' && !isExcused',
    '',
    'good: blamed another rollout',
  ),
  without('the earlier loss rate', 'judging/loss-comparison.rules', 'view.app.earlierLossRate ?? 0', '0', crashLoop),
  without(
    'the losses of controls',
    'judging/losses.rules',
    ' || !hasDropped(process)',
    '',
    'good: blamed a scale-in, despite controls',
  ),
  without(
    'tolerated losses',
    'judging/loss-comparison.rules',
    'PerHolder = 0.02',
    'PerHolder = 0',
    'good: halted for losing under a tenth',
  ),
  without(
    'the threshold for losses',
    'judging/loss-comparison.rules',
    'maxExcess = 2.5',
    'maxExcess = 1e-9',
    falseHalt,
  ),
  without(
    'the delay after a loss',
    'judging/loss-comparison.rules',
    'recent.length > 0',
    'false',
    'group: slow, not halted in stage 1',
  ),
  without(
    'judging each group',
    'judging/loss-comparison.rules',
    'groupsOf(view.processes)',
    '[]',
    'group: not halted in stage 1',
  ),
  without('groups', 'judging/groups.rules', 'maxGroups = 20', 'maxGroups = 0', 'group: not halted in stage 1'),
  without(
    'the bound on the share',
    'rollouts/rule/cuts.rules',
    '(maxRank * percent) / 100',
    'maxRank',
    'good: stage 1 reached half of a grown app',
  ),
  without(
    'picking young instances last',
    'rollouts/rule/stage-picks.rules',
    'now - startedAt < youthMs',
    'false',
    crashLoop,
  ),
  without('short-lived apps', 'judging/earlier-ends.rules', 'serviceEnds.length > running.length', 'false', crashLoop),
  without(
    'successors',
    'rollouts/rule/verdict.rules',
    'views.map(pickSuccessors)',
    'views.map((view) => (view.app.size === 1 ? pickSuccessors(view) : view.app))',
    lateHalt,
  ),
  without('trying single instances', 'rollouts/rule/verdict.rules', 'view === joining', 'false', 'good: stuck'),
  without('ignoring an unreachable node', 'rollouts/conductor/unreachable-nodes', '75_000', 'Infinity', lateHalt),
  without('naming losses', 'rollouts/rule/untried.rules', 'lostAt !== undefined', 'false', 'fifth: losses not named'),
  without(
    'pools',
    'judging/pools.rules',
    'poolKeyOf = ({ app, instance, pool }',
    'poolKeyOf = ({ app, instance, client: pool }',
    'pool-errors: not halted',
  ),
  without(
    'inherited healthy time',
    'judging/pools.rules',
    'earlier.healthySince',
    'own.healthySince',
    'pool-good: not finished',
  ),
  without(
    'pending holders',
    'rollouts/rule/verdict.rules',
    'pendingHolders.length > 0',
    'false',
    'startup-bad: passed a stage untried',
  ),
  without(
    'judging restarted holders alone',
    'judging/scorecard.rules',
    'isWorse ? restartedRating : rating',
    'rating',
    lateStartupHalt,
  ),
  without(
    'the time to restart',
    'rollouts/rule/successors.rules',
    'leaveGraceMs = 120_000',
    'leaveGraceMs = 5_000',
    secondPick,
  ),
  without(
    'telling cron jobs from new instances',
    'rollouts/rule/successors.rules',
    '!olderInstances.has(instance)',
    'true',
    secondPick,
  ),
  without(
    'the failures of pending holders',
    'rollouts/rule/ledger.rules',
    'sample.isHolder && sample.isPending',
    'false',
    'mixed-unreported: not halted',
  ),
  without(
    'replaced holders in a recovery',
    'rollouts/evidence/recovery.rules',
    'app.picked.map(',
    'app.picked.filter((it) => !it.isReplaced).map(',
    'lasting-crashes: called recovered',
  ),
  without(
    'the uptime after a crash',
    'rollouts/evidence/recovery.rules',
    'AfterCrashMs = 30_000',
    'AfterCrashMs = 0',
    'lasting-crashes: called recovered',
  ),
  withoutSignal('responses', 'responses: not halted'),
  withoutSignal('stalls', 'stalls: not halted'),
  withoutSignal('outcomes', 'jobs: not halted'),
  withoutSignal('calls', 'calls: not halted'),
  withoutSignal('probes', 'unready: not halted'),
  withoutSignal('refusals', 'refusals: not halted'),
  withoutSignal('latency', 'slowness: not halted'),
  without('clean exits', 'rollouts/rule/verdict.rules', '...judgeExits(view)', '', 'clean-exit: not halted'),
  without('the tolerated share', 'judging/signals.rules', 'goodShare - ', '1 - ', 'good: stuck'),
  without('the earlier share', 'judging/signals.rules', 'toleratedFactor = 1.5', 'toleratedFactor = 0', falseHalt),
  without(
    'the debt of controls',
    'judging/failures.rules',
    'DebtShare = 0.25',
    'DebtShare = 99',
    'good: blamed an incident, despite controls',
  ),
  without(
    'the threshold for debts',
    'judging/debt.rules',
    'failingDebt = 20',
    'failingDebt = 5',
    'good: suspected an app that warms up',
  ),
  without(
    'the short wait for a new outage',
    'judging/failures.rules',
    ' || isNewOutage(view, scorecard)',
    '',
    'one-stage: not halted in 35 s',
  ),
  without(
    'the debt of a warm-up',
    'judging/scorecard.rules',
    'failingDebt - suspiciousDebt',
    '0',
    'one-stage-restart: not halted in 35 s',
  ),
  without('the warm-up', 'rollouts/rule/warm-up.rules', '17_500', '0', 'cold-starts: not finished'),
  without(
    'waiting in an outage',
    'rollouts/rule/outages.rules',
    '!hasStageFailed && !isOutage(latest)',
    'true',
    'earlier-outage: finished',
  ),
  without('the waits', 'judging/failures.rules', ' + waitMsOf(view, scorecard)', '', falseSignal),
  without(
    'the wait for a partial failure',
    'judging/failures.rules',
    'WaitMs = 30_000',
    'WaitMs = 0',
    'long-noise: halted',
  ),
];
