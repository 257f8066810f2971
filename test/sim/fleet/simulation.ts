// Runs one rollout over a simulated fleet, through the server's picking and judging rules.
import { defaultStages, type Stage } from '../../../apps/server/src/content/write-gate/stages.rules';
import { holdsChange, silentAfterMs } from '../../../apps/server/src/safety/judging/process.rules';
import { UnreachableNodes } from '../../../apps/server/src/safety/rollouts/conductor/unreachable-nodes';
import { rolesOf } from '../../../apps/server/src/safety/rollouts/rule/cuts.rules';
import type { Evidence } from '../../../apps/server/src/safety/rollouts/rule/evidence.rules';
import { openLedger, stepLedger } from '../../../apps/server/src/safety/rollouts/rule/ledger.rules';
import type { AppProgress, Progress } from '../../../apps/server/src/safety/rollouts/rule/progress.rules';
import { cutStage } from '../../../apps/server/src/safety/rollouts/rule/stage-picks.rules';
import { describeUntried } from '../../../apps/server/src/safety/rollouts/rule/untried.rules';
import { judge, type Outcome } from '../../../apps/server/src/safety/rollouts/rule/verdict.rules';
import { Random } from '../random';
import { Fleet } from './fleet';
import { isEverRecovered } from './recovery';
import type { Scenario } from './scenario';

export interface Result {
  readonly scenario: Scenario;
  /** `stuck` is the halt after an hour of waiting. */
  readonly end: 'finished' | 'halted' | 'stuck';
  readonly stage: number;
  readonly endedAt: number;
  /** The time from the first damage to the end. */
  readonly exposureMs: number;
  readonly reason: string;
  /** The connected instances of the first app at the start. */
  readonly size: number;
  /** The share of the first app that held the candidate after stage 1, if the app had tripled to ten or more. */
  readonly grownShare: number | undefined;
  /** Whether the rollout ever showed failed responses of the first app as evidence against the change. */
  readonly wasSuspected: boolean;
  readonly hidesLosses: boolean;
  /** Whether a stage passed before a process that a bad change harms had used it. */
  readonly passedUntried: boolean;
  /** Whether stage 1 later picked an instance that had been running since before the rollout. */
  readonly pickedOlderInstance: boolean;
  /** Whether the holders were called recovered. Undefined unless one was in a lasting crash loop at the halt. */
  readonly hidesCrashLoop: boolean | undefined;
}

/** A real leader judges twice a second, which would make a run 30 times as long. */
const roundMs = 15_000;
const stepMs = 5_000;

export function simulate(scenario: Scenario): Result {
  const rolloutId = `rollout-${scenario.seed}`;
  const fleet = new Fleet(scenario, rolloutId, new Random(scenario.seed));
  const { stages = defaultStages } = scenario;
  const gapAt = gapsOf(scenario);
  const firstApp = () => fleet.audience.participants.filter(({ app }) => app === 'app-0');
  const size = firstApp().length;
  let grownShare: number | undefined;
  let wasSuspected = false;
  let passedUntried = false;
  let pickedOlderInstance = false;
  const operate = operatorOf(scenario, fleet);
  let rollout = startStage(fleet, rolloutId, stages, 1, []);
  let ledger = openLedger(rollout, 0);

  /** Steps the ledger until a round is over, or until some holders are failing. */
  function collectEvidence(): Evidence {
    for (;;) {
      fleet.advanceTo(fleet.now + stepMs);
      const { now, observed: processes } = fleet;
      const leaderChangedAt = now >= scenario.leaderChangeAt ? scenario.leaderChangeAt : undefined;
      const evidence = { now, leaderChangedAt, processes, gap: gapAt(now), checkResults: new Map() };
      const isLeaderNew = now >= scenario.leaderChangeAt && now - stepMs < scenario.leaderChangeAt;
      ledger = isLeaderNew ? openLedger(rollout, now) : stepLedger(ledger, rollout, evidence);
      const isFailing = ledger.scorecards.some(({ episode }) => episode?.failingSince !== undefined);
      if (now % roundMs === 0 || isFailing) return evidence;
    }
  }

  for (;;) {
    const roleOf = rolesOf(rollout);
    fleet.assign(roleOf);
    const evidence = collectEvidence();
    const { now, victims } = fleet;
    const { outcome, apps } = judge(rollout, evidence, ledger.scorecards);
    wasSuspected ||= apps.some(({ app, failingSince }) => app === 'app-0' && failingSince?.responses !== undefined);
    const { stage } = rollout;
    passedUntried ||= outcome.kind === 'pass' && fleet.damagedAt === Infinity;
    pickedOlderInstance ||= stage === 1 && hasJustPickedOlderInstance(fleet, apps);
    operate(outcome, apps);
    if (outcome.kind === 'wait') rollout = { ...rollout, apps };
    else if (outcome.kind === 'pass' && stage < stages.length) {
      const instances = stage === 1 ? firstApp() : [];
      if (instances.length >= Math.max(10, 3 * size))
        grownShare = instances.filter((name) => holdsChange(roleOf(name))).length / instances.length;
      rollout = startStage(fleet, rolloutId, stages, stage + 1, apps);
    } else {
      const reason = outcome.kind === 'halt' ? outcome.reason : '';
      const end = outcome.kind === 'pass' ? 'finished' : outcome.isTimeout ? 'stuck' : 'halted';
      const isNamed = describeUntried(apps).some((entry) => entry.code === 'lost' && entry.apps.includes('app-0'));
      const hidesLosses = end === 'finished' && !isNamed && victims.some(({ at }) => now - at >= silentAfterMs);
      return {
        scenario,
        end,
        stage,
        endedAt: now,
        exposureMs: now - fleet.damagedAt,
        reason,
        size,
        grownShare,
        wasSuspected,
        hidesLosses,
        passedUntried,
        pickedOlderInstance,
        hidesCrashLoop:
          end === 'halted' && fleet.hasCrashLoop ? isEverRecovered(fleet, { ...rollout, apps }) : undefined,
      };
    }
  }
}

/**
 * Returns a function that restarts one pending holder whenever the rollout has asked for that for long enough. An operator
 * knows which instances were scaled in, and does not wait for those to come back.
 */
function operatorOf(
  { operatorDelayMs = Infinity }: Scenario,
  fleet: Fleet,
): (outcome: Outcome, apps: readonly AppProgress[]) => void {
  let restartAt: number | undefined;
  return (outcome, [app]) => {
    if (outcome.kind !== 'wait') return;
    const isScaledIn = (instance: string): boolean =>
      fleet.pods.findLast(({ seen, slot }) => seen.instance === instance && !slot.isCronJob)?.slot.isRemoved === true;
    const awaitsRemovedHolders = outcome.cause === 'health' && app?.restartingHolders?.every(isScaledIn);
    if (outcome.cause !== 'restart' && !awaitsRemovedHolders) return;
    restartAt ??= fleet.now + operatorDelayMs;
    if (fleet.now < restartAt) return;
    const holder = fleet.pods.find(
      ({ isRunning, isPending, seen }) => isRunning && isPending && app?.pendingHolders?.includes(seen.instance),
    );
    if (holder) fleet.restart(holder);
    restartAt = undefined;
  };
}

function hasJustPickedOlderInstance({ pods, now }: Fleet, [app]: readonly AppProgress[]): boolean {
  const isOlder = (instance: string): boolean =>
    pods.some(
      ({ isRunning, seen }) => isRunning && seen.app === app?.app && seen.instance === instance && seen.startedAt < 0,
    );
  return app?.picked.some(({ instance, pickedAt }) => pickedAt === now && isOlder(instance)) ?? false;
}

function startStage(
  { audience, now }: Fleet,
  rolloutId: string,
  stages: readonly Stage[],
  stage: number,
  apps: readonly AppProgress[],
): Progress {
  const { percent, seconds } = stages[stage - 1]!;
  return {
    rolloutId,
    startedAt: 0,
    stage,
    percent,
    stageMs: seconds * 1_000,
    stageEndsAt: now + seconds * 1_000,
    isPaused: false,
    stateChangedAt: 0,
    checks: [],
    ignore: [],
    apps: cutStage(apps, { ...audience, rolloutId, percent, now }),
  };
}

export function gapsOf({ leaderChangeAt, nodeDownAt }: Scenario): (now: number) => string | null {
  const nodes = new UnreachableNodes();
  if (nodeDownAt < 0) nodes.update(['node-3'], nodeDownAt);
  return (now) => {
    if (now >= nodeDownAt && nodes.update(['node-3'], now).length > 0) return 'A node cannot be reached.';
    return now >= leaderChangeAt && now < leaderChangeAt + roundMs ? 'The leader is new.' : null;
  };
}
