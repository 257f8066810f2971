// Publishes a change to an app that reads it only at startup, and restarts that app some time later.
import { groupBy } from '../../../../apps/server/src/common/group-by';
import { type ChangeHealth, healthOf } from '../../../../apps/server/src/safety/change-health/rule/health.rules';
import { stepWindow, type WindowLedger } from '../../../../apps/server/src/safety/change-health/rule/window-step.rules';
import { type HealthWindow, reportMs } from '../../../../apps/server/src/safety/change-health/rule/window.rules';
import { Random } from '../../random';
import { Fleet } from '../fleet';
import { type Goal, score } from '../goals';
import { logUniform, minute } from '../noise';
import { type AppEvent, drawFleet, drawPool, type Scenario, toStartupReader } from '../scenario';
import { gapsOf } from '../simulation';
import { keys, Reporters } from './reporters';

const faults = ['startup-outage', 'startup-refusals', 'startup-crash', 'startup-pool-errors'] as const;
const kinds = [...faults, 'startup-good', 'startup-good', 'startup-good', 'startup-pool-good'] as const;
type Kind = (typeof kinds)[number];

export interface RestartScenario extends Scenario {
  readonly kind: Kind;
  readonly restartAt: number;
}

interface RestartResult {
  readonly scenario: RestartScenario;
  /** Whether the change was `no-harm-seen`, or had a minute of healthy time, before the first app had tried it. */
  readonly wasGreenUntried: boolean;
  /** Whether an incident had begun shortly before the first use, which makes the change look like an attempted fix. */
  readonly wasAlreadyFailing: boolean;
  readonly health: ChangeHealth | undefined;
  /** The time from the first use of the change to the alarm that names it, if there was one. */
  readonly alarmMs: number | undefined;
}

const change = { index: minute, at: minute, keys };
/** A watch that follows the last restart has ended by then. */
const aftermathMs = 30 * minute;

export function drawRestart(seed: number): RestartScenario {
  const kind = kinds[seed % kinds.length]!;
  const random = new Random(seed).fork().fork();
  const fleet = drawFleetFor(kind, seed, new Random(seed));
  const app = toStartupReader(fleet.apps[0]!, random);
  const restartAt = change.at + Math.round(logUniform(random, 15_000, 40 * minute));
  // A later deployment must not raise the suspicion again.
  const later: AppEvent = { kind: 'redeploy', at: restartAt + 15 * minute, durationMs: minute, startsFirst: true };
  // A pool needs no restart, because each new worker reads the config.
  const starts = app.workerLifeMs ? [] : [drawStart(restartAt, app.size, random)];
  const events = [...app.events, ...starts, later];
  const apps = fleet.apps.with(0, { ...app, events });
  return {
    ...fleet,
    apps,
    kind,
    restartAt,
  };
}

function drawFleetFor(kind: Kind, seed: number, random: Random): Scenario {
  switch (kind) {
    case 'startup-outage':
      return drawFleet(seed, 'outage');
    case 'startup-refusals':
      return drawFleet(seed, 'refusals');
    case 'startup-crash': {
      // A late crash looks like a second deployment, until it repeats.
      const delayMs = random.happens(0.5) ? 0 : logUniform(random, 20_000, 3 * minute);
      return { ...drawFleet(seed, 'every-holder'), damage: { effect: 'crash', delayMs, hits: () => true } };
    }
    case 'startup-pool-errors':
      return drawPool(seed, 'pool-errors');
    case 'startup-good':
      return drawFleet(seed, 'good');
    case 'startup-pool-good':
      return drawPool(seed, 'pool-good');
  }
}

function drawStart(at: number, size: number, random: Random): AppEvent {
  const starts: readonly AppEvent[] = [
    { kind: 'restart', at, count: 1 },
    { kind: 'restart', at, count: size },
    { kind: 'scale-out', at, count: random.between(1, size) },
    { kind: 'redeploy', at, durationMs: random.between(minute / 2, 5 * minute), startsFirst: random.happens(0.5) },
  ];
  return random.pick(starts)!;
}

function simulateRestart(scenario: RestartScenario): RestartResult {
  const { seed, restartAt, leaderChangeAt, damage } = scenario;
  const fleet = new Fleet(scenario, '', new Random(seed));
  const reporters = new Reporters(fleet);
  const gapAt = gapsOf(scenario);
  const windows = new Map<number, HealthWindow>();
  let window: HealthWindow | undefined;
  let ledger: WindowLedger | undefined;
  let wasGreenUntried = false;
  let triedAt = Infinity;

  for (let now = 0; now < change.at; now += reportMs) fleet.advanceTo(now);
  fleet.advanceTo(change.at);
  fleet.assign(() => 'unjudged-holder');
  for (let now = change.at + 1_000; ; now += reportMs) {
    fleet.advanceTo(now);
    if (window?.closedAt === null) reporters.collect(window, window.lastChange);
    if (now >= leaderChangeAt && now - reportMs < leaderChangeAt) ledger = undefined;
    const evidence = { now, processes: reporters.processes, hasGap: gapAt(now) !== null };
    const step = stepWindow({ window, ledger, changes: [change], appliedIndex: now, evidence });
    ledger = step.ledger;
    for (const written of step.writes) windows.set(written.id, written);
    window = step.writes.at(-1) ?? window;

    const scope = { projectId: '', keys, windows: [...windows.values()], live: ledger?.window, isFollowed: false };
    const health = healthOf(change, [scope], now);
    const servers = fleet.pods.filter(({ seen, slot }) => seen.app === 'app-0' && !slot.isCronJob);
    triedAt = Math.min(triedAt, ...servers.map(({ tookAt }) => tookAt));
    wasGreenUntried ||= now < triedAt && (health?.state === 'no-harm-seen' || (health?.healthyMs ?? 0) >= minute);
    // Other apps read on every request, and the other kinds count their false alarms.
    const hasAlarm = step.transitions.some(({ app }) => app === 'app-0');
    const isOver = damage ? now - triedAt > aftermathMs / 2 : now > restartAt + aftermathMs;
    if (!hasAlarm && !isOver && now <= restartAt + 2 * aftermathMs) continue;
    const wasAlreadyFailing = scenario.apps[0]!.events.some(
      (event) => event.kind === 'incident' && event.at < triedAt && triedAt < event.at + event.durationMs + 20_000,
    );
    return { scenario, wasGreenUntried, wasAlreadyFailing, health, alarmMs: hasAlarm ? now - triedAt : undefined };
  }
}

const isGood = ({ damage }: RestartScenario): boolean => damage === undefined;

const goals: readonly Goal<RestartResult>[] = [
  {
    name: 'startup: green before a restart',
    selects: () => true,
    maxPercent: 0,
    isWrong: ({ wasGreenUntried }) => wasGreenUntried,
  },
  {
    name: 'startup, bad: not named after the restart',
    selects: (scenario) => !isGood(scenario),
    appliesTo: ({ wasAlreadyFailing }) => !wasAlreadyFailing,
    maxPercent: 1,
    isWrong: ({ alarmMs }) => alarmMs === undefined,
  },
  // Most of these alarms are cold starts that fail requests for over 15 s. Excusing them would delay the true ones.
  { name: 'startup, good: worse', selects: isGood, maxPercent: 2, isWrong: ({ alarmMs }) => alarmMs !== undefined },
  {
    name: 'startup, good and busy: not no-harm-seen',
    selects: (scenario) => isGood(scenario) && scenario.apps.length === 1 && scenario.apps[0]!.responsesPerSecond >= 1,
    maxPercent: 10,
    isWrong: ({ health }) => health?.state !== 'no-harm-seen',
  },
];

export function checkRestartGoals(scenarios: readonly RestartScenario[], allowsChance: boolean): boolean {
  const results = scenarios.map(simulateRestart);
  if (results.length === 1) console.dir(results[0], { depth: null });
  const scores = goals.map((goal) => score(goal, results, allowsChance));
  for (const { isMet, line } of scores) console.log(`${isMet ? 'met   ' : 'FAILED'} ${line}`);
  for (const [kind, own] of groupBy(results, ({ scenario }) => scenario.kind)) {
    const times = own.flatMap(({ alarmMs }) => alarmMs ?? []).sort((a, b) => a - b);
    const medianMs = times[Math.floor(times.length / 2)];
    const median = medianMs === undefined ? '' : `, a median of ${Math.round(medianMs / 1_000)} s after the restart`;
    console.log(`${kind}: ${times.length} of ${own.length} called worse${median}`);
  }
  return scores.every(({ isMet }) => isMet);
}
