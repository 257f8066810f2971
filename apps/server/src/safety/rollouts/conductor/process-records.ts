// Records what one node knows about the processes in a rollout. A holder has the rollout's new values (its candidates),
// and a control does not. Both report their health. ../../judging/process.rules.ts defines all roles.
// A `KnownProcess` is the entry of a process in this node's `ProcessRegistry`, and a `Follower` is its event stream. A
// process is lost if it crashes or hangs. All times, including those in reports, are on the node's monotonic clock,
// `ProcessRegistry.now`.
import { permitsAny } from '../../../access/projects/api-key-grant';
import type { InstanceIdentity } from '../../instances/instance';
import type { Follower, KnownProcess, ProcessRegistry } from '../../instances/process-registry';
import { lossMemoryMs } from '../../judging/losses.rules';
import { findFirstHolders } from '../../judging/pools.rules';
import {
  type HealthReport,
  holdsChange,
  type ObservedProcess,
  type Process,
  processKeyOf,
  reportsHealth,
  type Role,
} from '../../judging/process.rules';
import { maxReporters, type RoleLookup } from '../rule/cuts.rules';
import { startupMs } from '../../instances/process-kinds.rules';
import type { RolloutPart } from './rollout-parts';

/** Converts the registry's entry to the plain data that the rules take. */
export function toProcess(process: KnownProcess, now: number): Process {
  const { app, instance, client, presence, follower, startedAt, lastSeenAt, goodbye, loads } = process;
  const isConnected = presence === 'streaming';
  return {
    app,
    instance,
    client,
    group: follower?.group ?? '',
    pool: follower?.pool,
    takesTurns: follower?.takesTurns || undefined,
    handlesSigterm: follower?.handlesSigterm,
    isAgent: loads ? true : follower?.isAgent,
    loads,
    hasUnusableMetrics: process.hasUnusableMetrics,
    startedAt,
    lastSeenAt: isConnected ? now : lastSeenAt,
    isConnected,
    hasLeft: goodbye !== undefined,
  };
}

interface ProcessRecord {
  /** This reference keeps the entry of an ended process after the registry has forgotten it. */
  process: KnownProcess;
  role: Role;
  roleSince: number;
  /** Whether it also uses the candidate of another rollout, which could explain its crash. */
  triesOtherChange: boolean;
  report: HealthReport | null;
}

/** Bounds the memory. It allows for several processes in each of the `maxReporters` instances that report. */
const maxRecords = 8 * maxReporters;
/** A newcomer is a process that connects during the rollout. Unless it reports, it is added only below this size. */
const maxRecordsForNewcomers = maxRecords / 4;
/** Servers such as gunicorn keep replacing their workers. Without this limit, the old ones would fill the records. */
const maxCleanExits = maxReporters;

/**
 * The roles and reports of this node's processes in one run (attempt) of a rollout. `HolderTracker` calls it whenever a
 * stream opens, a report arrives or the rollout changes.
 */
export class ProcessRecords {
  /** Returns an instance's role in the current stage. */
  roleOf: RoleLookup = () => 'none';
  /** A fingerprint of the roles, as of the last `updateRoles`. */
  #selection: RolloutPart['selection'] | undefined;
  readonly #createdAt: number;
  readonly #records = new Map<string, ProcessRecord>();

  constructor(
    private readonly registry: ProcessRegistry,
    /** The log index at which this run started. */
    readonly attempt: number,
    /** The configs that the rollout changes. */
    readonly keys: readonly string[],
    readonly isHalted: boolean,
  ) {
    this.#createdAt = registry.now;
  }

  /** Returns whether roles may have changed, in which case the caller must call `attach` again for every stream. */
  updateRoles({ selection, roleOf }: RolloutPart): boolean {
    const previous = this.#selection;
    this.#selection = selection;
    this.roleOf = roleOf;
    return this.#selection !== previous;
  }

  /** Records a connection, because a holder that crashes immediately never reports. Returns the stream's role. */
  attach(follower: Follower, process: KnownProcess): Role {
    const role = this.roleOf(follower);
    // A new process may replace a lost one, even if it does not report.
    const isNewcomer = follower.openedAt > this.#createdAt && this.#records.size < maxRecordsForNewcomers;
    if (reportsHealth(role) || isNewcomer || this.#records.has(processKeyOf(process))) this.#assign(process, role);
    return role;
  }

  /** Records a clean shutdown. */
  recordGoodbye(process: KnownProcess): void {
    if (this.#hasLeft(process)) this.#assign(process, this.roleOf(process));
  }

  /** Ignores a report for a role that the instance does not have, and any report after the process's rejection. */
  recordReport(process: KnownProcess, report: HealthReport): void {
    if (this.roleOf(process) !== report.role) return;
    const record = this.#assign(process, report.role);
    if (!record || record.report?.status === 'rejected') return;
    record.report = report;
    // A process that has moved from another node had its role before this node saw it.
    record.roleSince = Math.min(record.roleSince, report.healthySince);
  }

  noteOtherChange(identity: InstanceIdentity): void {
    const record = this.#records.get(processKeyOf(identity));
    if (record) record.triesOtherChange = true;
  }

  /** Returns the holders that got the candidates while they were starting. */
  listStartedAsHolders(): readonly KnownProcess[] {
    return [...this.#records.values()]
      .filter(({ process, role, roleSince }) => holdsChange(role) && roleSince - process.startedAt < startupMs)
      .map(({ process }) => process);
  }

  /** Returns the processes, and forgets those that have ended and no longer matter. */
  list(): readonly ObservedProcess[] {
    const { now } = this.registry;
    const processes = Array.from(this.#records.values(), ({ process, ...record }) => ({
      ...toProcess(process, now),
      ...record,
      hasLeft: this.#hasLeft(process),
    }));
    const obsolete = findObsolete(processes, now);
    for (const process of obsolete) this.#records.delete(processKeyOf(process));
    return processes.filter((process) => !obsolete.has(process));
  }

  /** Returns whether it shut down cleanly. A goodbye counts only from an API key that may read one of the configs. */
  #hasLeft({ goodbye }: KnownProcess): boolean {
    return goodbye !== undefined && permitsAny(goodbye.permitted, this.keys);
  }

  /** Creates or updates the process's record. Returns undefined if there is no room for it. */
  #assign(process: KnownProcess, role: Role): ProcessRecord | undefined {
    const key = processKeyOf(process);
    const { now } = this.registry;
    if (!this.#records.has(key) && this.#records.size < maxRecords)
      this.#records.set(key, { process, role, roleSince: now, triesOtherChange: false, report: null });
    const record = this.#records.get(key);
    if (!record) return undefined;
    if (record.role !== role) record.roleSince = now;
    if (!reportsHealth(role)) record.report = null;
    record.process = process;
    record.role = role;
    return record;
  }
}

function findObsolete(processes: readonly ObservedProcess[], now: number): ReadonlySet<ObservedProcess> {
  const ended = processes.filter(({ isConnected }) => !isConnected);
  const expired = ended.filter(({ lastSeenAt }) => now - lastSeenAt > lossMemoryMs);
  const cleanExits = ended.filter(({ hasLeft }) => hasLeft).sort((a, b) => b.lastSeenAt - a.lastSeenAt);
  // A pool is the workers of one supervisor. Its first holder is kept, because it shows how long the pool has had the
  // change. See ../../judging/pools.rules.ts.
  const firstHolders = findFirstHolders(ended);
  return new Set([...expired, ...cleanExits.slice(maxCleanExits)].filter((process) => !firstHolders.has(process)));
}
