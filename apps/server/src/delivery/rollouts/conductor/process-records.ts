import type { InstanceIdentity } from '../../instances/instance';
import type { WatchedKeys } from '../../read/watch/event-frames';
import { recoveryRolesOf } from '../evidence/recovery-window.rules';
import { youthMs } from '../rule/comparison.rules';
import { maxReporters, rolesOf, selectionOf } from '../rule/cuts.rules';
import type { RoleLookup } from '../rule/cuts.rules';
import { processKeyOf, reports } from '../rule/evidence.rules';
import type { HealthReport, ObservedProcess, Process } from '../rule/evidence.rules';
import { lossMemoryMs } from '../rule/losses.rules';
import { findFirstHolders } from '../rule/pools.rules';
import type { Progress } from '../rule/progress.rules';

/** A stream on this node. Times in this file are from `performance.now`. */
export interface Follower extends InstanceIdentity {
  readonly group: string;
  readonly pool?: string | undefined;
  readonly keys: WatchedKeys;
  readonly supportsRollouts: boolean;
  readonly openedAt: number;
  /** From `ConsensusService.now`. Infinity while it holds a candidate, and undefined if it never has. */
  heldCandidateUntil: number | undefined;
  /** The attempts that began while its service had never worked. It takes no part in them. */
  readonly skippedAttempts: number[];
}

export const follows = (follower: Follower, keys: readonly string[]): boolean =>
  keys.some((key) => follower.keys?.has(key) ?? true);

export const toProcess = ({ app, instance, client, group, pool, openedAt }: Follower, now: number): Process => ({
  app,
  instance,
  client,
  group,
  pool,
  startedAt: openedAt,
  lastSeenAt: now,
  isConnected: true,
  hasLeft: false,
});

type ProcessRecord = { -readonly [Field in keyof ObservedProcess]: ObservedProcess[Field] } & {
  readonly streams: Set<Follower>;
};

const maxRecords = 8 * maxReporters;
/** Without this limit, recycled workers would leave no room for their successors. */
const maxCleanExits = maxReporters;

/** One node's observations of the processes in one attempt of a rollout. */
export class ProcessRecords {
  roleOf: RoleLookup = () => 'none';
  #selection = '';
  readonly #createdAt = performance.now();
  readonly #records = new Map<string, ProcessRecord>();

  constructor(
    readonly attempt: number,
    readonly keys: readonly string[],
    readonly isHalted: boolean,
  ) {}

  /** Returns whether roles may have changed, in which case every stream must be attached again. */
  select(rollout: Progress): boolean {
    const previous = this.#selection;
    this.#selection = selectionOf(rollout);
    this.roleOf = this.isHalted ? recoveryRolesOf(rollout) : rolesOf(rollout);
    return this.#selection !== previous;
  }

  /** Records a connection, because a holder that crashes immediately never reports. Returns the stream's role. */
  attach(follower: Follower): ObservedProcess['role'] {
    if (!follower.supportsRollouts || !follows(follower, this.keys)) return 'none';
    if (follower.skippedAttempts.includes(this.attempt)) return 'none';
    const role = this.roleOf(follower);
    // A new process may replace a lost one, even if it does not report.
    const isNewcomer = follower.openedAt > this.#createdAt && this.#records.size < maxRecords / 4;
    const record = this.#touch(follower, role, reports(role) || isNewcomer);
    if (record) {
      record.streams.add(follower);
      record.group = follower.group;
      record.pool = follower.pool;
      record.startedAt = Math.min(record.startedAt, follower.openedAt);
    }
    return role;
  }

  detach(follower: Follower): void {
    const record = this.#records.get(processKeyOf(follower));
    if (record?.streams.delete(follower)) record.lastSeenAt = performance.now();
  }

  /** Every node records a goodbye, in case the node with the stream fails. */
  leave(identity: InstanceIdentity): void {
    const role = this.roleOf(identity);
    const record = this.#touch(identity, role, reports(role));
    if (record) record.hasLeft = true;
  }

  /** Ignores a report for a role that the instance does not have. A rejection is final. */
  report(identity: InstanceIdentity, report: HealthReport, startedAt: number): void {
    const record = this.roleOf(identity) === report.role && this.#touch(identity, report.role, true);
    if (!record || record.report?.status === 'rejected') return;
    record.report = report;
    record.startedAt = Math.min(record.startedAt, startedAt);
    record.roleSince = Math.min(record.roleSince, report.healthySince);
  }

  noteOtherChange(identity: InstanceIdentity): void {
    const record = this.#records.get(processKeyOf(identity));
    if (record) record.triesOtherChange = true;
  }

  list(): readonly ObservedProcess[] {
    const now = performance.now();
    for (const record of this.#records.values()) {
      record.isConnected = record.streams.size > 0;
      if (record.isConnected) record.lastSeenAt = now;
    }
    this.#prune(now);
    return Array.from(this.#records.values(), ({ streams: _streams, ...process }) => process);
  }

  #prune(now: number): void {
    const ended = [...this.#records.values()].filter(({ isConnected }) => !isConnected);
    const expired = ended.filter(({ lastSeenAt }) => now - lastSeenAt > lossMemoryMs);
    const cleanExits = ended.filter(({ hasLeft }) => hasLeft).sort((a, b) => b.lastSeenAt - a.lastSeenAt);
    const firstHolders = findFirstHolders(ended);
    for (const record of [...expired, ...cleanExits.slice(maxCleanExits)])
      if (!firstHolders.has(record)) this.#records.delete(processKeyOf(record));
  }

  #touch(identity: InstanceIdentity, role: ObservedProcess['role'], mayCreate: boolean): ProcessRecord | undefined {
    const { app, instance, client } = identity;
    const [key, now] = [processKeyOf(identity), performance.now()];
    if (mayCreate && !this.#records.has(key) && this.#records.size < maxRecords)
      this.#records.set(key, {
        app,
        instance,
        client,
        group: '',
        startedAt: now,
        lastSeenAt: now,
        isConnected: false,
        hasLeft: false,
        role,
        roleSince: now,
        triesOtherChange: false,
        report: null,
        streams: new Set(),
      });
    const record = this.#records.get(key);
    if (!record) return undefined;
    if (record.role !== role) record.roleSince = now;
    if (!reports(role)) record.report = null;
    return Object.assign(record, { role, lastSeenAt: now });
  }
}

interface End {
  readonly projectId: string;
  readonly at: number;
  readonly follower?: Follower;
  readonly hasLeft?: true;
}

const maxEnds = 10_000;

/** The streams of young processes that have closed on this node. They show how an app fared before a rollout. */
export class RecentEnds {
  readonly #ends = new Map<string, End>();

  /** A goodbye can arrive before or after its stream closes. */
  note(projectId: string, identity: InstanceIdentity, fields: Pick<End, 'follower' | 'hasLeft'>): void {
    const [key, at] = [projectId + processKeyOf(identity), performance.now()];
    const known = this.#ends.get(key);
    this.#ends.delete(key);
    this.#ends.set(key, { ...known, ...fields, projectId, at });
    for (const [oldestKey, oldest] of this.#ends) {
      if (this.#ends.size <= maxEnds && at - oldest.at < youthMs) break;
      this.#ends.delete(oldestKey);
    }
  }

  list(projectId: string, keys: readonly string[]): readonly Process[] {
    const now = performance.now();
    return [...this.#ends.values()].flatMap(({ at, follower, hasLeft = false, ...end }) => {
      if (end.projectId !== projectId || !follower || !follows(follower, keys)) return [];
      const isRelevant = now - at < youthMs && at - follower.openedAt < youthMs;
      return isRelevant ? { ...toProcess(follower, at), isConnected: false, hasLeft } : [];
    });
  }
}
