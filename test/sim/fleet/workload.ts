import type { Random } from '../random';
import { logUniform, minute } from './noise';
import type { AppPlan, Damage } from './scenario';
import type { Rates } from './traffic';

export interface Period {
  readonly from: number;
  readonly to: number;
  /** When the process took the change, or Infinity. */
  readonly tookAt: number;
  readonly damage: Damage | undefined;
}

const warmUpMs = 25_000;
const coldOutageMs = 15_000;

/** Returns the share of the period that an episode covers. */
const overlap = ({ from, to }: Period, at: number, durationMs: number): number =>
  Math.max(0, Math.min(to, at + durationMs) - Math.max(from, at)) / (to - from);

/** Derives the rates of one process from its app's plan, the noise, the change and the balancer. */
export class Workload {
  errorShare: number;
  readonly #latencyMs: number;
  readonly #burstOffsetMs: number;
  #pinning = { weight: 1, until: -Infinity };
  #unreadyMs = 0;

  constructor(
    private readonly slot: { readonly plan: AppPlan; readonly number: number },
    private readonly startedAt: number,
    private readonly noiseFactor: number,
    private readonly random: Random,
  ) {
    this.errorShare = slot.plan.errorShare * logUniform(random, 0.5, 2);
    this.#latencyMs = slot.plan.work.latencyMs * logUniform(random, 0.8, 1.25);
    this.#burstOffsetMs = random.between(20 * minute, 40 * minute);
  }

  ratesIn(period: Period): Rates {
    const rates = this.#usualRates(period);
    this.#addWarmUp(rates, period);
    this.#addColdOutage(rates, period);
    this.#addIncidents(rates, period);
    this.#addDisturbances(rates, period);
    addDamage(rates, period);
    this.#applyBalancer(rates, period);
    return rates;
  }

  #usualRates(period: Period): Rates {
    const { work, responsesPerSecond, stallShare } = this.slot.plan;
    return {
      responsesPerSecond: responsesPerSecond * this.#trafficWeightAt(period.from),
      notFoundPerSecond: 0,
      errorShare: this.errorShare,
      refusedShare: work.refusedShare,
      latencyMs: this.#latencyMs,
      stallShare,
      callsPerResponse: work.callsPerResponse,
      callErrorShare: work.callErrorShare,
      jobsPerSecond: work.jobsPerSecond * this.#busyShareOf(period),
      jobErrorShare: this.errorShare,
      unreadyShare: 0,
    };
  }

  #trafficWeightAt(now: number): number {
    const { random } = this;
    if (this.slot.plan.work.hasPinnedConnections && now >= this.#pinning.until)
      this.#pinning = {
        weight: random.happens(0.3) ? 0 : logUniform(random, 0.5, 4),
        until: now + random.exponentialDelay(3 * minute * this.noiseFactor),
      };
    return this.#pinning.weight;
  }

  #busyShareOf(period: Period): number {
    const { bursts } = this.slot.plan.work;
    if (!bursts) return 1;
    const burstAt = period.from - ((period.from + this.#burstOffsetMs) % bursts.periodMs);
    return overlap(period, burstAt, bursts.busyMs) + overlap(period, burstAt + bursts.periodMs, bursts.busyMs);
  }

  #addWarmUp(rates: Rates, period: Period): void {
    const { reads, warmUpErrorShare, restartMs, work } = this.slot.plan;
    const coldAt = reads && period.tookAt < period.to ? period.tookAt : this.startedAt;
    rates.errorShare += warmUpErrorShare * overlap(period, coldAt, warmUpMs * this.noiseFactor);
    if (!work.coldStart) return;
    const downShare = overlap(period, coldAt, restartMs);
    rates.responsesPerSecond *= 1 - downShare;
    rates.jobsPerSecond *= 1 - downShare;
    const warmth = Math.max(0, period.from - coldAt - restartMs) / (work.coldStart.durationMs * this.noiseFactor);
    rates.latencyMs *= 1 + (work.coldStart.slowdown - 1) * Math.max(0, 1 - warmth);
  }

  /** Longer noise does not prolong this, because a longer outage must halt a rollout. */
  #addColdOutage(rates: Rates, period: Period): void {
    if (!this.slot.plan.failsWhenCold) return;
    const share = overlap(period, this.startedAt, coldOutageMs);
    rates.errorShare += share;
    rates.jobErrorShare += share;
  }

  #addIncidents(rates: Rates, period: Period): void {
    const { events, work } = this.slot.plan;
    for (const event of events) {
      if (event.kind !== 'incident') continue;
      const share = overlap(period, event.at, event.durationMs * this.noiseFactor);
      rates.errorShare += share * event.errorShare;
      rates.callErrorShare += share * event.errorShare;
      if (work.hasDeepProbes && event.errorShare > 0.5) rates.unreadyShare = share;
    }
  }

  #addDisturbances(rates: Rates, period: Period): void {
    for (const disturbance of this.slot.plan.work.disturbances) {
      if (disturbance.slot !== undefined && disturbance.slot !== this.slot.number) continue;
      const { notFoundPerSecond = 0, slowdown = 1, stallShare = 0, dependencyErrorShare = 0 } = disturbance;
      const share = overlap(period, disturbance.at, disturbance.durationMs * this.noiseFactor);
      rates.notFoundPerSecond += share * notFoundPerSecond;
      rates.latencyMs *= 1 + share * (slowdown - 1);
      rates.stallShare += share * stallShare;
      rates.callErrorShare += share * dependencyErrorShare;
      rates.jobErrorShare += share * dependencyErrorShare;
    }
  }

  #applyBalancer(rates: Rates, period: Period): void {
    const { removalMs } = this.slot.plan.work;
    if (removalMs === undefined || rates.unreadyShare < 1) {
      this.#unreadyMs = 0;
      return;
    }
    // A process that starts with the damage never enters the balancer.
    const wasReady = !period.damage || period.tookAt > this.startedAt;
    const routedShare = wasReady ? overlap(period, period.from - this.#unreadyMs, removalMs) : 0;
    rates.responsesPerSecond *= routedShare;
    rates.notFoundPerSecond *= routedShare;
    this.#unreadyMs += period.to - period.from;
  }
}

function addDamage(rates: Rates, period: Period): void {
  if (!period.damage) return;
  switch (period.damage.effect) {
    case 'responses':
      rates.errorShare += 0.2;
      return;
    case 'agent-errors':
      rates.errorShare += 0.4;
      return;
    case 'outage':
      rates.errorShare = 1;
      return;
    case 'overload':
      rates.errorShare += 0.95;
      return;
    case 'unready':
    case 'liveness':
      rates.errorShare = 1;
      rates.unreadyShare = 1;
      return;
    case 'timeouts':
      // A request counts only when the proxy or the SDK gives up on it.
      rates.responsesPerSecond *= 1 - overlap(period, period.tookAt, period.damage.delayMs);
      rates.errorShare = 1;
      return;
    case 'refusals':
      rates.refusedShare = 1;
      return;
    case 'slowness':
      rates.latencyMs *= 20;
      return;
    case 'calls':
      rates.callErrorShare = 1;
      return;
    case 'jobs':
      rates.jobErrorShare = 1;
      return;
    case 'stalls':
      rates.stallShare += 0.2;
      return;
    default:
    // The other effects end the process.
  }
}
