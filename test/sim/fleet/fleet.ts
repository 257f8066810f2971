// Plays a scenario on a simulated clock, and records its processes as the nodes would see them.
import { instanceKeyOf } from '../../../apps/server/src/safety/instances/instance';
import { startupMs } from '../../../apps/server/src/safety/instances/process-kinds.rules';
import { lossMemoryMs } from '../../../apps/server/src/safety/judging/losses.rules';
import { splitByEnd } from '../../../apps/server/src/safety/judging/pools.rules';
import {
  holdsChange,
  type ObservedProcess,
  reportsHealth,
  youthMs,
} from '../../../apps/server/src/safety/judging/process.rules';
import { rankOf, type RoleLookup } from '../../../apps/server/src/safety/rollouts/rule/cuts.rules';
import type { Audience } from '../../../apps/server/src/safety/rollouts/rule/stage-picks.rules';
import type { Random } from '../random';
import type { AppEvent, AppPlan, Damage, Scenario } from './scenario';
import { Traffic } from './traffic';
import { Workload } from './workload';

/** A place in an app's deployment, which one process after another fills. */
interface Slot {
  readonly plan: AppPlan;
  readonly number: number;
  pod?: Pod;
  isRemoved?: true;
  readonly isCronJob?: true;
  otherRolloutUntil?: number;
  backoffMs?: number;
  isInCrashLoop?: true;
}

export interface Pod {
  readonly slot: Slot;
  seen: { -readonly [Field in keyof ObservedProcess]: ObservedProcess[Field] };
  readonly rank: number;
  traffic: Traffic;
  readonly workload: Workload;
  isRunning: boolean;
  tookAt: number;
  /** Whether it has received the change, but runs with the value that it read at startup. */
  isPending: boolean;
}

const beginning = -900_000;
const reportMs = 5_000;

export class Fleet {
  now = beginning;
  /** The processes that the change has crashed or hung. */
  readonly victims: { readonly instance: string; readonly at: number }[] = [];
  /** When the change first reached a process that it harms. */
  damagedAt = Infinity;
  #pods: Pod[] = [];
  #startCount = 0;
  #isHalted = false;
  #roleOf: RoleLookup = () => 'none';
  /** The next one is last. */
  readonly #timers: { readonly at: number; readonly run: () => void }[] = [];

  constructor(
    private readonly scenario: Scenario,
    private readonly rolloutId: string,
    private readonly random: Random,
  ) {
    for (const plan of scenario.apps) {
      const slots = Array.from({ length: plan.size }, (_, number): Slot => ({ plan, number }));
      for (const slot of slots) this.#start(slot);
      for (const slot of slots) this.#scheduleCronJob(slot);
      for (const event of plan.events) this.#after(event.at - beginning, () => this.#play(event, plan, slots));
    }
    // One of three nodes is gone with its records. Running processes move to the others.
    this.#after(scenario.nodeDownAt - beginning, () => {
      this.#pods = this.#pods.filter(({ isRunning, seen }) => isRunning || seen.hasLeft || random.happens(2 / 3));
    });
    for (let time = -600_000; time <= 0; time += 60_000) this.advanceTo(time);
  }

  advanceTo(time: number): void {
    while ((this.#timers.at(-1)?.at ?? Infinity) <= time) {
      const { at, run } = this.#timers.pop()!;
      this.now = at;
      run();
    }
    this.now = time;
    for (const pod of this.#pods) {
      if (pod.seen.isConnected) pod.seen.lastSeenAt = time;
      if (!pod.isRunning) continue;
      if (pod.slot.plan.client !== 'unmeasured') this.#serve(pod);
      this.#report(pod, time);
    }
  }

  assign(roleOf: RoleLookup): void {
    this.#roleOf = roleOf;
    for (const pod of this.#pods) if (pod.seen.isConnected) this.#offer(pod);
  }

  /** The former holders report again. */
  halt(roleOf: RoleLookup): void {
    this.#isHalted = true;
    this.assign(roleOf);
  }

  /** Restarts a process as an operator would. */
  restart(pod: Pod): void {
    this.#restart(pod, pod.slot.plan.saysGoodbye);
  }

  get pods(): readonly Pod[] {
    return this.#pods;
  }

  get hasCrashLoop(): boolean {
    return this.#pods.some(({ slot }) => slot.isInCrashLoop && !slot.isRemoved);
  }

  get audience(): Audience {
    const all = this.#pods.map(({ seen }) => seen);
    const known = all.filter(
      ({ isConnected, startedAt, lastSeenAt }) =>
        isConnected || (lastSeenAt - startedAt < youthMs && this.now - lastSeenAt < youthMs),
    );
    const { running, ended } = splitByEnd(known);
    const connected = new Map(running.map((seen) => [instanceKeyOf(seen), seen]));
    return { participants: [...connected.values()], bystanders: [], ended };
  }

  get observed(): readonly ObservedProcess[] {
    return this.#pods
      .map(({ seen }) => seen)
      .filter(
        ({ role, startedAt, lastSeenAt }) =>
          (reportsHealth(role) || startedAt > 0) && this.now - lastSeenAt < lossMemoryMs,
      );
  }

  #after(delayMs: number, run: () => void): void {
    const at = this.now + Math.round(delayMs);
    this.#timers.splice(this.#timers.findLastIndex((timer) => timer.at > at) + 1, 0, { at, run });
  }

  #whileRunning(pod: Pod, delayMs: number, run: () => void): void {
    this.#after(delayMs, () => void (pod.isRunning && run()));
  }

  #start(slot: Slot, instance?: string): void {
    if (slot.isRemoved) return;
    const { now, random } = this;
    const { plan, number } = slot;
    const client = String(this.#startCount++);
    const seen: Pod['seen'] = {
      app: plan.name,
      instance: instance ?? `pod-${plan.keepsNames ? number : client}`,
      client,
      group: plan.groups === 0 ? '' : `zone-${number % plan.groups}`,
      pool: plan.workerLifeMs === undefined ? undefined : `supervisor-${client}`,
      startedAt: now === beginning ? -86_400_000 : now,
      lastSeenAt: now,
      isConnected: true,
      hasLeft: false,
      role: 'none',
      roleSince: now,
      triesOtherChange: false,
      report: null,
    };
    const traffic = new Traffic(now, random);
    const pod = {
      slot,
      seen,
      rank: rankOf(this.rolloutId, seen),
      traffic,
      workload: new Workload(slot, seen.startedAt, this.scenario.noiseFactor, random),
      isRunning: true,
      tookAt: Infinity,
      isPending: false,
    };
    slot.pod = pod;
    this.#pods.push(pod);
    this.#offer(pod);
    if (this.#isHalted && slot.isInCrashLoop) this.#take(pod);
    const { cycle, spotLifeMs } = plan;
    if (cycle && number < cycle.count)
      this.#whileRunning(pod, cycle.lifeMs * (0.5 + random.next()), () => this.#restart(pod, cycle.saysGoodbye));
    if (spotLifeMs) this.#whileRunning(pod, random.exponentialDelay(spotLifeMs), () => this.#vanish(pod));
    if (now < (slot.otherRolloutUntil ?? -Infinity)) this.#crashByOtherRollout(pod);
    if (plan.workerLifeMs) this.#recycleWorker(pod, plan.workerLifeMs);
  }

  #scheduleCronJob(host: Slot): void {
    const { cronJob, work } = host.plan;
    if (!cronJob) return;
    const plan: AppPlan = {
      ...host.plan,
      responsesPerSecond: 0,
      work: { ...work, jobsPerSecond: 0, disturbances: [] },
      spotLifeMs: undefined,
      workerLifeMs: undefined,
    };
    const run = (): void => {
      this.#after(cronJob.periodMs, run);
      if (!host.pod?.isRunning) return;
      const slot: Slot = { plan, number: host.number, isCronJob: true };
      this.#start(slot, host.pod.seen.instance);
      this.#after(cronJob.lifeMs, () => slot.pod && this.#end(slot.pod, true));
    };
    this.#after(this.random.below(cronJob.periodMs), run);
  }

  /** A worker sends its last counts and a goodbye. Its successor has no history, and no warm-up of its own. */
  #recycleWorker(pod: Pod, lifeMs: number): void {
    this.#whileRunning(pod, lifeMs * (0.5 + this.random.next()), () => {
      const { now } = this;
      this.#serve(pod);
      this.#report(pod, now);
      const departed = { ...pod.seen, lastSeenAt: now, isConnected: false, hasLeft: true };
      this.#pods.push({ ...pod, seen: departed, isRunning: false });
      pod.seen = { ...pod.seen, client: String(this.#startCount++), startedAt: now, roleSince: now, report: null };
      pod.traffic = new Traffic(now, this.random);
      if (pod.isPending) this.#take(pod);
      this.#recycleWorker(pod, lifeMs);
    });
  }

  #hang(pod: Pod): void {
    const { roleSince } = pod.seen;
    if (pod.isRunning && this.now - roleSince > 100) this.#report(pod, this.now - ((this.now - roleSince) % reportMs));
    pod.isRunning = false;
  }

  #end(pod: Pod, saysGoodbye: boolean): void {
    if (!pod.seen.isConnected) return;
    pod.seen.hasLeft = saysGoodbye && pod.isRunning;
    this.#hang(pod);
    pod.seen.isConnected = false;
    pod.seen.lastSeenAt = this.now;
  }

  #restart(pod: Pod, saysGoodbye: boolean): void {
    this.#end(pod, saysGoodbye);
    this.#replace(pod, pod.slot.plan.restartMs);
  }

  /** The kubelet sends SIGTERM after failed liveness probes, and doubles the delay of each restart. */
  #restartWithBackoff(pod: Pod): void {
    const { backoffMs = 10_000 } = pod.slot;
    pod.slot.backoffMs = Math.min(300_000, 2 * backoffMs);
    this.#end(pod, true);
    this.#replace(pod, backoffMs);
  }

  #replace(pod: Pod, delayMs: number): void {
    this.#after(delayMs, () => void (pod.slot.pod === pod && this.#start(pod.slot)));
  }

  /** The connection of a machine that is gone stays open for a while. */
  #vanish(pod: Pod): void {
    this.#hang(pod);
    this.#after(this.random.below(120_000), () => this.#end(pod, false));
    this.#replace(pod, this.random.between(30_000, 150_000));
  }

  #crashByOtherRollout(pod: Pod): void {
    pod.seen.triesOtherChange = true;
    this.#whileRunning(pod, 1_000, () => this.#restart(pod, false));
  }

  #play(event: AppEvent, plan: AppPlan, slots: Slot[]): void {
    const { random } = this;
    const anySlot = random.pick(slots)!;
    switch (event.kind) {
      case 'redeploy':
        for (const slot of slots)
          this.#after(random.below(event.durationMs), () => this.#redeploy(slot, event.startsFirst));
        return;
      case 'restart':
        for (const slot of slots.slice(0, event.count)) this.#redeploy(slot, false);
        return;
      case 'scale-out':
        for (let n = 0; n < event.count; n++) {
          const slot = { plan, number: slots.length };
          slots.push(slot);
          this.#after(random.below(60_000), () => this.#start(slot));
        }
        return;
      case 'scale-in':
        for (const slot of slots.splice(Math.ceil(slots.length * (1 - event.fraction)))) {
          slot.isRemoved = true;
          this.#after(random.below(10_000), () => slot.pod && this.#end(slot.pod, event.saysGoodbye));
        }
        return;
      case 'bad-pod':
        if (anySlot.pod) anySlot.pod.workload.errorShare += event.errorShare;
        return;
      case 'other-rollout':
        anySlot.otherRolloutUntil = this.now + 60_000;
        return anySlot.pod && this.#crashByOtherRollout(anySlot.pod);
      case 'incident':
        // `serve` reads incidents from the plan.
        return;
    }
  }

  #redeploy(slot: Slot, startsFirst: boolean): void {
    const { pod, plan } = slot;
    if (!pod) return;
    if (!startsFirst || plan.keepsNames) return this.#restart(pod, plan.saysGoodbye);
    this.#start(slot);
    this.#after(plan.restartMs, () => this.#end(pod, plan.saysGoodbye));
  }

  #offer(pod: Pod): void {
    const role = this.#roleOf(pod.seen, pod.rank);
    if (role === pod.seen.role) return;
    pod.seen.role = role;
    pod.seen.roleSince = this.now;
    if (!holdsChange(role) || pod.tookAt <= this.now) return;
    if (pod.slot.plan.readsAtStartup && pod.seen.startedAt < this.now) pod.isPending = true;
    else if (pod.slot.plan.readPeriodMs) this.#takeAtNextRead(pod, pod.slot.plan.readPeriodMs);
    else this.#take(pod);
    if (pod.slot.plan.mixedUse && pod.seen.startedAt < this.now) pod.isPending = true;
  }

  /** Until its second read, such a process cannot be told from one that reads only at startup. */
  #takeAtNextRead(pod: Pod, periodMs: number): void {
    const ageMs = this.now - pod.seen.startedAt;
    if (ageMs === 0) return this.#take(pod);
    const ageAtLastReadMs = ageMs - (ageMs % periodMs);
    pod.isPending = ageAtLastReadMs < startupMs;
    this.#whileRunning(pod, ageAtLastReadMs + periodMs - ageMs, () => this.#take(pod));
  }

  #take(pod: Pod): void {
    pod.isPending = false;
    pod.tookAt = this.now;
    const damage = this.#damageOf(pod);
    if (damage) this.#inflict(pod, damage);
  }

  #inflict(pod: Pod, { effect, delayMs, outlastsHalt }: Damage): void {
    this.damagedAt = Math.min(this.damagedAt, this.now);
    if (effect === 'clean-exit') this.#whileRunning(pod, delayMs, () => this.#end(pod, true));
    if (effect === 'liveness') this.#whileRunning(pod, delayMs, () => this.#restartWithBackoff(pod));
    if (!['crash', 'exit', 'hang', 'hang-until-killed'].includes(effect)) return;
    this.#whileRunning(pod, 10 + delayMs * (0.5 + this.random.next()), () => {
      this.victims.push({ instance: pod.seen.instance, at: this.now });
      if (outlastsHalt) pod.slot.isInCrashLoop = true;
      this.#hang(pod);
      if (effect === 'crash') this.#restart(pod, false);
      if (effect === 'exit') this.#end(pod, false);
      if (effect === 'hang-until-killed') this.#after(50_000, () => this.#restart(pod, false));
    });
  }

  #damageOf({ slot, tookAt }: Pod): Scenario['damage'] {
    const { apps, damage } = this.scenario;
    // An overloaded database fails the controls too.
    const isExposed = tookAt <= this.now || (damage?.effect === 'overload' && this.damagedAt <= this.now);
    return isExposed && slot.plan === apps[0] && damage?.hits(slot.number) ? damage : undefined;
  }

  #serve(pod: Pod): void {
    const { traffic, workload, tookAt } = pod;
    const from = traffic.countedUntil;
    if (from === this.now) return;
    const damage = this.#damageOf(pod);
    traffic.countUntil(this.now, workload.ratesIn({ from, to: this.now, tookAt, damage }));
  }

  #report({ seen, slot: { plan }, traffic, tookAt, isPending }: Pod, at: number): void {
    const { role, roleSince } = seen;
    if (!reportsHealth(role)) return;
    const counters = traffic.report(roleSince, plan);
    const hidesRead = isPending && plan.mixedUse === 'unreported';
    seen.report = {
      role,
      status: role === 'holder' ? 'healthy' : 'starting',
      isUsed: role === 'holder' && plan.reads && tookAt <= this.now && !hidesRead,
      unreadKeys: isPending ? ['config'] : undefined,
      reason: null,
      at,
      healthySince: roleSince,
      counters,
    };
  }
}
