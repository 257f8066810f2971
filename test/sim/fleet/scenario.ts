// Draws a fleet, its everyday events and a change from a seed. All frequencies here are assumptions, not measurements.
// Times are in milliseconds from the start of the rollout.
import type { Stage } from '../../../apps/server/src/content/write-gate/stages.rules';
import { Random } from '../random';
import { drawWork, logUniform, minute, rolloutMs, type WorkPlan } from './noise';

/** Changes that spoil an app's work without crashing it. `workload.ts` and `fleet.ts` have their effects. */
export const workFaults = [
  'outage',
  'unready',
  'liveness',
  'timeouts',
  'refusals',
  'slowness',
  'calls',
  'jobs',
  'overload',
  'clean-exit',
  'agent-errors',
] as const;
/** These have tighter goals, and so get twice as many fleets. */
const mainChanges = [
  'good',
  'long-noise',
  'ambiguous',
  'every-holder',
  'group',
  'fifth',
  'responses',
  'stalls',
] as const;
const changes = [...mainChanges, ...mainChanges, ...workFaults] as const;
const poolChanges = ['pool-good', 'pool-good', 'pool-errors', 'pool-crash'] as const;
const startupChanges = ['startup-bad', 'startup-bad', 'startup-good', 'startup-pool', 'rare-reads'] as const;
const holderChanges = ['mixed', 'mixed-unreported', 'lasting-crashes'] as const;
const outageChanges = ['one-stage', 'one-stage-restart', 'earlier-outage', 'cold-starts'] as const;
export type Change = (
  | typeof changes
  | typeof poolChanges
  | typeof startupChanges
  | typeof holderChanges
  | typeof outageChanges
)[number];

export type AppEvent = { readonly at: number } & (
  | { readonly kind: 'redeploy'; readonly durationMs: number; readonly startsFirst: boolean }
  | { readonly kind: 'restart'; readonly count: number }
  | { readonly kind: 'scale-out'; readonly count: number }
  | { readonly kind: 'scale-in'; readonly fraction: number; readonly saysGoodbye: boolean }
  | { readonly kind: 'incident'; readonly durationMs: number; readonly errorShare: number }
  | { readonly kind: 'bad-pod'; readonly errorShare: number }
  | { readonly kind: 'other-rollout' }
);

export interface AppPlan {
  readonly name: string;
  readonly size: number;
  /** 0 if the instances have no labels. */
  readonly groups: number;
  readonly reads: boolean;
  readonly saysGoodbye: boolean;
  readonly keepsNames: boolean;
  /** `unmeasured` is an agent without metrics. */
  readonly client: 'sdk' | 'agent' | 'unmeasured';
  readonly work: WorkPlan;
  readonly restartMs: number;
  readonly responsesPerSecond: number;
  readonly errorShare: number;
  /** Added for 25 seconds after a start or a new value. */
  readonly warmUpErrorShare: number;
  /** Whether every request and job fails for the first 15 seconds of work after a start. */
  readonly failsWhenCold: boolean;
  readonly stallShare: number;
  /** The mean lifetime of a spot instance. */
  readonly spotLifeMs: number | undefined;
  /** The first `count` instances keep ending by themselves: a cron job or a crash loop. */
  readonly cycle: { readonly count: number; readonly lifeMs: number; readonly saysGoodbye: boolean } | undefined;
  /** Set if each instance is a supervisor that replaces its worker after about this time. */
  readonly workerLifeMs?: number | undefined;
  /** Set if a process reads the config only when it starts, and so keeps that value. */
  readonly readsAtStartup?: true;
  /**
   * Set if a process uses one part of the config immediately, and is pending for another. The Spring starter of 0.8.0
   * then reports no read.
   */
  readonly mixedUse?: 'reported' | 'unreported' | undefined;
  /** Set if a process reads the config when it starts, and then only at this interval. */
  readonly readPeriodMs?: number;
  /** A job that runs beside each instance, under its name. It reads the config, and the change does not harm it. */
  readonly cronJob?: { readonly periodMs: number; readonly lifeMs: number } | undefined;
  readonly events: AppEvent[];
}

/** The effect of the change on the first app. After `exit` and `hang`, nothing restarts the process. */
export interface Damage {
  readonly effect:
    | 'crash'
    | 'exit'
    | 'hang'
    | 'hang-until-killed'
    | 'responses'
    | 'stalls'
    | (typeof workFaults)[number];
  readonly delayMs: number;
  readonly hits: (slot: number) => boolean;
  /** Set if an instance that the change has crashed keeps crashing after the halt, as with a damaged cache. */
  readonly outlastsHalt?: true;
}

export interface Scenario {
  readonly seed: number;
  readonly change: Change;
  readonly apps: readonly AppPlan[];
  readonly damage: Damage | undefined;
  /** Multiplies the duration of all noise. */
  readonly noiseFactor: number;
  readonly hasAmbiguousEvent: boolean;
  readonly leaderChangeAt: number;
  readonly nodeDownAt: number;
  /** Set if an operator restarts one of the holders that the rollout names, after this time. */
  readonly operatorDelayMs?: number | undefined;
  /** Replaces the default stages. */
  readonly stages?: readonly Stage[];
}

const maxInstances = 2_000;

export const drawScenario = (seed: number): Scenario => drawFleet(seed, changes[seed % changes.length]!);

export function drawFleet(seed: number, change: Change): Scenario {
  const random = new Random(seed).fork();
  const appCount = random.happens(0.85) ? random.between(1, 3) : Math.floor(logUniform(random, 4, 21));
  const total = random.happens(0.97) ? logUniform(random, 1, 60) : logUniform(random, 60, maxInstances);
  const apps = Array.from({ length: appCount }, (_, n) => {
    const size = Math.min(maxInstances / appCount, (total / appCount) * logUniform(random, 0.5, 2));
    const app = drawApp(`app-${n}`, Math.max(1, Math.round(size)), random);
    return n === 0 ? toTarget(app, change, random) : app;
  });
  addEverydayEvents(apps, random);
  const hasAmbiguousEvent = change === 'ambiguous' && addAmbiguousEvents(apps, random);
  const damage = drawDamage(change, apps[0]!, random);
  return {
    seed,
    change,
    apps: [...apps, ...drawNeighbors(random)],
    damage,
    noiseFactor: change === 'long-noise' ? 2 : 1,
    hasAmbiguousEvent,
    leaderChangeAt: random.happens(0.2) ? random.below(rolloutMs) : Infinity,
    nodeDownAt: random.happens(0.1) ? random.between(-10 * minute, rolloutMs) : Infinity,
  };
}

export const drawPoolScenario = (seed: number): Scenario => drawPool(seed, poolChanges[seed % poolChanges.length]!);

/** Draws one app whose workers are recycled, as by gunicorn's `--max-requests`. */
export function drawPool(seed: number, change: Change): Scenario {
  const random = new Random(seed).fork();
  const app = {
    ...drawApp('app-0', random.between(1, 10), random, 'sdk'),
    reads: true,
    responsesPerSecond: logUniform(random, 1, 500),
    workerLifeMs: logUniform(random, 5_000, 5 * minute),
  };
  addEverydayEvents([app], random);
  return {
    seed,
    change,
    apps: [app],
    damage: drawDamage(change, app, random),
    noiseFactor: 1,
    hasAmbiguousEvent: false,
    leaderChangeAt: random.happens(0.2) ? random.below(rolloutMs) : Infinity,
    nodeDownAt: Infinity,
  };
}

/** Draws one app that does not read the config on every request. Its instances keep their names when they restart. */
export function drawStartupScenario(seed: number): Scenario {
  const change = startupChanges[seed % startupChanges.length]!;
  const random = new Random(seed).fork();
  const base = { ...drawApp('app-0', Math.round(logUniform(random, 1, 30)), random, 'sdk'), keepsNames: true };
  const app = drawReads({ ...base, reads: true, responsesPerSecond: logUniform(random, 1, 500) }, change, random);
  addEverydayEvents([app], random);
  const needsOperator = app.readsAtStartup && app.workerLifeMs === undefined;
  return {
    seed,
    change,
    apps: [app],
    damage: drawDamage(change, app, random),
    noiseFactor: 1,
    hasAmbiguousEvent: false,
    leaderChangeAt: random.happens(0.2) ? random.below(rolloutMs) : Infinity,
    nodeDownAt: Infinity,
    operatorDelayMs: needsOperator ? logUniform(random, minute, 30 * minute) : undefined,
  };
}

/** Draws holders that are both live and pending, or that are in a crash loop at the halt. */
export function drawHolderScenario(seed: number): Scenario {
  const change = holderChanges[seed % holderChanges.length]!;
  const random = new Random(seed).fork().fork();
  if (change === 'lasting-crashes') {
    const fleet = drawFleet(seed, 'outage');
    const app = { ...fleet.apps[0]!, size: random.between(2, 30) };
    const delayMs = random.happens(0.5) ? 0 : logUniform(random, 1_000, 15_000);
    // The other holders work well, which must not hide the ones that crash.
    const damage: Damage = { effect: 'crash', delayMs, hits: (slot) => slot % 2 === 0, outlastsHalt: true };
    return { ...fleet, change, apps: [app], damage };
  }
  const fleet = drawFleet(
    seed,
    random.pick(['outage', 'timeouts', 'refusals', 'slowness', 'calls', 'responses'] as const)!,
  );
  const mixedUse = change === 'mixed' ? 'reported' : 'unreported';
  return { ...fleet, change, apps: fleet.apps.with(0, { ...fleet.apps[0]!, client: 'sdk', mixedUse }) };
}

/** Draws one stage of 100% for one app whose instances all get requests, and at some time fail all of them. */
export function drawOutageScenario(seed: number): Scenario {
  const change = outageChanges[seed % outageChanges.length]!;
  const random = new Random(seed).fork().fork();
  const fleet = drawFleet(seed, 'outage');
  const [target] = fleet.apps as [AppPlan];
  // A scanner's 404s do not fail, so they would make the outage partial.
  const disturbances = target.work.disturbances.filter(({ notFoundPerSecond }) => notFoundPerSecond === undefined);
  const work = { ...target.work, disturbances, hasPinnedConnections: false, hasDeepProbes: false };
  const app = { ...target, size: random.between(1, 20), work, events: [] };
  const stages = [{ percent: 100, seconds: 600 }];
  const scenario = { ...fleet, change, stages, leaderChangeAt: Infinity, nodeDownAt: Infinity };
  switch (change) {
    case 'one-stage':
      return { ...scenario, apps: [app] };
    case 'one-stage-restart': {
      const events: AppEvent[] = [{ kind: 'restart', at: random.below(5 * minute), count: 1 }];
      return { ...scenario, apps: [{ ...app, readsAtStartup: true, events }] };
    }
    case 'earlier-outage': {
      const at = -random.between(minute, 15 * minute);
      const events: AppEvent[] = [{ kind: 'incident', at, durationMs: 120 * minute, errorShare: 1 }];
      return { ...scenario, damage: undefined, apps: [{ ...app, events }] };
    }
    case 'cold-starts': {
      const durationMs = logUniform(random, 5_000, app.size * 20_000);
      const events: AppEvent[] = [{ kind: 'redeploy', at: 0, durationMs, startsFirst: false }];
      // The goal is for cold starts that are over after 15 s. One that goes on failing can halt a rollout.
      const cold = { failsWhenCold: true, warmUpErrorShare: 0, saysGoodbye: true };
      return { ...scenario, damage: undefined, apps: [{ ...app, ...cold, events }] };
    }
  }
}

/** Returns the same fleet and events, with holders that use the whole change immediately. */
export const withLiveHolders = (scenario: Scenario): Scenario => ({
  ...scenario,
  apps: scenario.apps.map((app) => ({ ...app, mixedUse: undefined })),
});

function drawReads(app: AppPlan, change: Change, random: Random): AppPlan {
  if (change === 'rare-reads') {
    // Only young processes look pending, so these fleets always get some.
    const at = random.between(-5 * minute, rolloutMs);
    const event: AppEvent = random.happens(0.5)
      ? { kind: 'scale-out', at, count: random.between(1, 2 * app.size) }
      : { kind: 'redeploy', at, durationMs: random.between(minute / 2, 5 * minute), startsFirst: false };
    return { ...app, readPeriodMs: logUniform(random, minute, 15 * minute), events: [event] };
  }
  const hasPool = change === 'startup-pool' || (change === 'startup-bad' && random.happens(0.25));
  return {
    ...toStartupReader(app, random),
    workerLifeMs: hasPool ? logUniform(random, minute, 20 * minute) : undefined,
  };
}

/** Makes an app read the config only at startup. Half of such apps have cron jobs, as `manage.py` commands are. */
export function toStartupReader(app: AppPlan, random: Random): AppPlan {
  const cronJob = { periodMs: logUniform(random, minute, 15 * minute), lifeMs: logUniform(random, 1_000, 45_000) };
  return {
    ...app,
    client: 'sdk',
    reads: true,
    readsAtStartup: true,
    cronJob: random.happens(0.5) ? cronJob : undefined,
  };
}

const drawClient = (random: Random): AppPlan['client'] =>
  random.pick(['sdk', 'sdk', 'sdk', 'agent', 'unmeasured'] as const)!;

const drawApp = (name: string, size: number, random: Random, client = drawClient(random)): AppPlan => ({
  name,
  size,
  groups: random.happens(0.3) ? random.between(2, 4) : 0,
  reads: random.happens(0.7),
  saysGoodbye: random.happens(0.5),
  keepsNames: random.happens(0.5),
  client,
  work: drawWork(size, client === 'agent', random),
  restartMs: logUniform(random, 1_000, 40_000),
  responsesPerSecond: random.happens(0.2) ? 0 : logUniform(random, 0.01, 500),
  errorShare: logUniform(random, 0.000_5, 0.05),
  warmUpErrorShare: random.happens(0.3) ? random.next() / 2 : 0,
  failsWhenCold: random.happens(0.1),
  stallShare: random.happens(0.1) ? logUniform(random, 0.001, 0.05) : 0,
  spotLifeMs: random.happens(0.2) ? logUniform(random, 5, 50) * 60 * minute : undefined,
  cycle: undefined,
  events: [],
});

/** Gives the first app what the goal for this change presumes. */
function toTarget(plan: AppPlan, change: Change, random: Random): AppPlan {
  const app = { ...plan, reads: true };
  const groups = random.between(2, 5);
  const busy = (work: Partial<WorkPlan>, client: AppPlan['client'] = 'sdk'): AppPlan => ({
    ...app,
    client,
    responsesPerSecond: logUniform(random, 1, 500),
    work: { ...drawWork(app.size, client === 'agent', random), ...work },
  });
  switch (change) {
    case 'outage':
    case 'timeouts':
    case 'refusals':
    case 'overload':
      return busy({});
    case 'unready':
    case 'liveness':
      return busy({ removalMs: random.between(2_000, 30_000) });
    case 'slowness':
      return busy({ latencyMs: logUniform(random, 20, 500) });
    case 'calls':
      return busy({ callsPerResponse: 1 });
    case 'jobs':
      return { ...busy({ jobsPerSecond: logUniform(random, 1, 50) }), responsesPerSecond: 0 };
    case 'agent-errors':
      return busy({}, 'agent');
    case 'group':
      return { ...app, groups, size: Math.max(app.size, 2 * groups) };
    case 'fifth':
      return { ...app, groups: 0, size: app.size < 10 ? random.between(10, 20) : app.size };
    case 'responses':
    case 'stalls': {
      const minRate = 200 / 600 / Math.ceil(app.size / 10);
      return { ...busy({}, 'sdk'), responsesPerSecond: logUniform(random, minRate, 500) };
    }
    default:
      return app;
  }
}

function addEverydayEvents(apps: readonly AppPlan[], random: Random): void {
  for (const { events, size } of apps) {
    const drawTime = (): number => random.between(-5 * minute, rolloutMs);
    const durationMs = random.between(minute / 2, 5 * minute);
    if (random.happens(0.1))
      events.push({ kind: 'redeploy', at: drawTime(), durationMs, startsFirst: random.happens(0.5) });
    if (random.happens(0.1))
      events.push({ kind: 'scale-out', at: drawTime(), count: random.between(1, Math.max(18, size / 2)) });
    if (random.happens(0.1))
      events.push({ kind: 'scale-in', at: drawTime(), fraction: random.next() / 2, saysGoodbye: true });
    // A dependency fails for a moment.
    if (random.happens(0.1))
      events.push({
        kind: 'incident',
        at: drawTime(),
        durationMs: random.between(5_000, 45_000),
        errorShare: random.next(),
      });
  }
}

/** Adds events that can look exactly like a bad change. Returns whether it has added any. */
function addAmbiguousEvents(apps: readonly AppPlan[], random: Random): boolean {
  const errorShare = 0.1 + 0.4 * random.next();
  const possible: readonly AppEvent[] = [
    { kind: 'scale-in', at: random.below(rolloutMs), fraction: 0.1 + 0.4 * random.next(), saysGoodbye: false },
    { kind: 'bad-pod', at: random.below(rolloutMs), errorShare },
    { kind: 'incident', at: random.below(rolloutMs), durationMs: logUniform(random, minute, 15 * minute), errorShare },
  ];
  const events = possible.filter(() => random.happens(0.07));
  for (const event of events) random.pick(apps)!.events.push(event);
  return events.length > 0;
}

/** Returns apps that follow the config, and whose processes end for other reasons. */
function drawNeighbors(random: Random): readonly AppPlan[] {
  const neighbors: AppPlan[] = [];
  if (random.happens(0.2)) {
    const cycle = { count: random.between(1, 2), lifeMs: logUniform(random, 2_000, minute), saysGoodbye: true };
    const restartMs = logUniform(random, minute, 15 * minute);
    // A job that ends during its cold start would fail all its work. Such a permanent outage must hold a rollout.
    neighbors.push({
      ...drawApp('cron', cycle.count, random),
      failsWhenCold: false,
      reads: random.happens(0.3),
      restartMs,
      cycle,
    });
  }
  if (random.happens(0.1)) {
    const size = random.between(1, 8);
    const count = random.happens(0.3) ? size : 1;
    const cycle = { count, lifeMs: logUniform(random, 20_000, 4 * minute), saysGoodbye: false };
    neighbors.push({ ...drawApp('crashing', size, random), cycle });
  }
  if (random.happens(0.1)) {
    const events: AppEvent[] = [{ kind: 'other-rollout', at: random.below(rolloutMs) }];
    neighbors.push({ ...drawApp('other-team', random.between(1, 8), random), reads: false, events });
  }
  return neighbors;
}

function drawDamage(change: Change, app: AppPlan, random: Random): Damage | undefined {
  const effect = random.pick(['crash', 'crash', 'exit', 'hang', 'hang-until-killed'] as const)!;
  const delayMs = random.happens(0.5) ? 0 : logUniform(random, 1_000, 5 * minute);
  switch (change) {
    case 'good':
    case 'long-noise':
    case 'ambiguous':
    case 'pool-good':
    case 'startup-good':
    case 'startup-pool':
    case 'rare-reads':
      return undefined;
    // `drawHolderScenario` and `drawOutageScenario` set the damage of these.
    case 'one-stage':
    case 'one-stage-restart':
    case 'earlier-outage':
    case 'cold-starts':
    case 'mixed':
    case 'mixed-unreported':
    case 'lasting-crashes':
      return undefined;
    case 'startup-bad':
      return drawDamage(random.pick(['outage', 'refusals', 'agent-errors', 'every-holder'] as const)!, app, random);
    case 'pool-errors':
      return { effect: 'agent-errors', delayMs: 0, hits: () => true };
    case 'pool-crash':
    case 'every-holder':
      return { effect, delayMs, hits: () => true };
    case 'group':
      return { effect, delayMs, hits: (slot) => slot % app.groups === 0 };
    case 'fifth':
      return { effect, delayMs, hits: (slot) => slot % 5 === 0 };
    case 'timeouts':
      return { effect: change, delayMs: random.pick([0, 5_000, 30_000, 30_000, 30_000])!, hits: () => true };
    case 'liveness':
      return { effect: change, delayMs: random.between(30_000, 90_000), hits: () => true };
    case 'clean-exit':
      return { effect: change, delayMs: logUniform(random, 10, 30_000), hits: () => true };
    default:
      return { effect: change, delayMs: 0, hits: () => true };
  }
}
