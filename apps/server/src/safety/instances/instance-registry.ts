import { LRUCache } from 'lru-cache';
import { type ApiKeyGrant, PermittedConfigs } from '../../access/projects/api-key-grant';
import { groupBy } from '../../common/group-by';
import type { WatchedKeys } from '../../delivery/read/watch/event-frames';
import type { Counters } from './counters.rules';
import { type FallbackProblem, identityKeyOf, type InstanceIdentity, type SeenInstance } from './instance';
import { maxReportDelayMs } from './loads.rules';
import { doesWork, isLongRunning } from './process-kinds.rules';

/** An instance's watch stream. */
export interface InstanceStream {
  readonly appliedIndex: number;
  readonly keys?: WatchedKeys;
  acknowledge(index: number): void;
}

/** The parts of an instance's latest report that describe which values it does not use. */
interface Faults extends Pick<SeenInstance, 'problem' | 'failures' | 'unreadKeys' | 'unready'> {
  readonly baseline?: Counters | undefined;
}

/** An instance's report of the log index up to which it has applied all changes. */
interface InstanceReport extends InstanceIdentity, Faults {
  readonly index: number;
}

/** The instances that watch only some configs, by their identity keys. Sent between nodes. */
export interface LimitedWatchers {
  readonly patterns: readonly string[];
  readonly identityKeys: readonly string[];
}

/** The properties of a process that its stream's headers report. */
interface ProcessTraits {
  readonly pool?: string | undefined;
  readonly takesTurns?: boolean;
  readonly handlesSigterm?: boolean;
  readonly fallbackProblem?: FallbackProblem | undefined;
}

interface InstanceEntry extends InstanceIdentity {
  readonly sdk: string;
  connectedSince: string;
  readonly firstSeenAt: number;
  traits?: ProcessTraits | undefined;
  stream: InstanceStream | undefined;
  /** The index from the latest report made without a stream. */
  reportedIndex: number;
  lastSeenAt: number;
  /** Whether the instance's latest request was rejected because its API key is invalid. */
  hasInvalidKey: boolean;
  grant?: ApiKeyGrant | undefined;
  /** The configs that its latest stream watches, or else those that its API key permits. */
  keys?: InstanceStream['keys'];
  faults?: Faults;
}

const maxInstancesPerProject = 10_000;
/**
 * An instance counts as lost after this long without contact. A polling client polls every 10 seconds, and in between
 * may spend 15 seconds trying to open a stream.
 */
const lostAfterMs = 30_000;
/** How long a lost instance stays in the list. */
const lostRetentionMs = 60_000;
/** Clients reconnect within ten seconds, so the list is complete this long after startup. */
export const warmUpMs = 15_000;

/**
 * The instances that are connected to this node or have reported to it. Kept only in memory, with a limit per project.
 */
export class InstanceRegistry {
  readonly #byProject = new Map<string, Map<string, InstanceEntry>>();
  /** The times of the latest goodbyes, which can overtake an earlier report of the same client. */
  readonly #leftAt = new LRUCache<string, number>({ max: 1_000 });

  #openedAt: number | undefined;

  constructor(private readonly now: () => number = () => performance.now()) {}

  /** Called when the node starts serving. */
  open(): void {
    this.#openedAt ??= this.now();
  }

  /** True shortly after startup, while instances may still be reconnecting. */
  get isStarting(): boolean {
    return this.#openedAt === undefined || this.now() - this.#openedAt < warmUpMs;
  }

  /** Registers a stream. Returns a function to call when it ends. */
  registerStream(
    projectId: string,
    identity: InstanceIdentity,
    sdk: string,
    stream: InstanceStream,
    grant?: ApiKeyGrant,
    traits?: ProcessTraits,
  ): () => void {
    const entry = this.#findOrCreate(projectId, identity, sdk);
    // The project has reached its instance limit, so this instance is not listed. Its stream stays open, because
    // streams have a separate limit.
    if (!entry) return () => undefined;
    entry.stream = stream;
    entry.keys = stream.keys;
    entry.traits = traits;
    entry.grant = grant;
    entry.hasInvalidKey = false;
    entry.connectedSince = new Date().toISOString();
    return () => {
      if (entry.stream !== stream) return;
      entry.reportedIndex = stream.appliedIndex;
      entry.stream = undefined;
      // An instance that shuts down cleanly reports this before it closes its stream. This instance did not, so it
      // counts as lost until its next contact.
      entry.lastSeenAt = this.now() - lostAfterMs;
    };
  }

  /** Returns whether the instance is registered with this stream. */
  hasStream(projectId: string, identity: InstanceIdentity, stream: InstanceStream): boolean {
    return this.#byProject.get(projectId)?.get(identityKeyOf(identity))?.stream === stream;
  }

  /** Returns whether a streaming instance reports a problem, and has not applied any values since it started. */
  hasNeverWorked(projectId: string, identity: InstanceIdentity): boolean {
    const entry = this.#byProject.get(projectId)?.get(identityKeyOf(identity));
    return entry?.faults?.problem !== undefined && entry.stream?.appliedIndex === 0;
  }

  /** Records the index that the instance has applied. Returns false if its stream is not on this node. */
  acknowledge(projectId: string, report: InstanceReport): boolean {
    const entry = this.#byProject.get(projectId)?.get(identityKeyOf(report));
    if (!entry?.stream) return false;
    entry.stream.acknowledge(report.index);
    entry.faults = report;
    return true;
  }

  /**
   * Records a report from an instance that has no stream on any node. Returns false if the project has too many
   * instances.
   */
  report(grant: ApiKeyGrant, report: InstanceReport, sdk: string): boolean {
    const leftAt = this.#leftAt.get(identityKeyOf(report)) ?? -Infinity;
    if (this.now() - leftAt < maxReportDelayMs) return true;
    const entry = this.#findOrCreate(grant.projectId, report, sdk);
    if (!entry) return false;
    if (entry.grant?.permitted !== grant.permitted) entry.keys = grant.permitted;
    entry.grant = grant;
    entry.reportedIndex = report.index;
    entry.faults = report;
    entry.lastSeenAt = this.now();
    entry.hasInvalidKey = false;
    return true;
  }

  /**
   * Records that an instance sent an invalid API key. The key no longer identifies a project, so all projects are
   * searched. Returns false if the instance is unknown or has a stream.
   */
  recordInvalidKey(identity: InstanceIdentity): boolean {
    const instanceKey = identityKeyOf(identity);
    for (const entries of this.#byProject.values()) {
      const entry = entries.get(instanceKey);
      if (!entry || entry.stream) continue;
      entry.hasInvalidKey = true;
      entry.lastSeenAt = this.now();
      return true;
    }
    return false;
  }

  leave(projectId: string, identity: InstanceIdentity): void {
    if (identity.client !== '') this.#leftAt.set(identityKeyOf(identity), this.now());
    const entries = this.#byProject.get(projectId);
    entries?.delete(identityKeyOf(identity));
    if (entries?.size === 0) this.#byProject.delete(projectId);
  }

  /**
   * Returns all instances of the project. `configKeys` limits their `unreadKeys` to those configs, and marks the
   * instances that watch none of those configs with `ignoresKey`.
   */
  list(projectId: string, configKeys?: readonly string[]): readonly SeenInstance[] {
    this.#prune(projectId);
    return [...(this.#byProject.get(projectId)?.values() ?? [])].map((entry) =>
      this.#toSeenInstance(entry, configKeys),
    );
  }

  /** The instances of an app share one object for their keys, so each list of keys is usually returned once. */
  listLimitedWatchers(projectId: string): readonly LimitedWatchers[] {
    const groups = groupBy(this.#byProject.get(projectId) ?? [], ([, { keys }]) => keys);
    return [...groups].flatMap(([keys, entries]) => {
      if (!keys) return [];
      const patterns = keys instanceof PermittedConfigs ? keys.patterns : [...keys];
      return { patterns, identityKeys: entries.map(([identityKey]) => identityKey) };
    });
  }

  #toSeenInstance(entry: InstanceEntry, configKeys: readonly string[] | undefined): SeenInstance {
    const { app, instance, client, sdk, connectedSince, stream, reportedIndex, keys, grant, traits, faults } = entry;
    const isShortLived = !isLongRunning({ pool: traits?.pool, startedAt: entry.firstSeenAt, lastSeenAt: this.now() });
    const silentMs = stream ? 0 : this.now() - entry.lastSeenAt;
    const presence = presenceOf(entry, silentMs);
    const unreadKeys = unreadKeysOf(entry, configKeys);
    // Without `keys`, the instance watches every config.
    const ignoresKey = configKeys?.every((key) => keys?.has(key) === false);
    return {
      app,
      instance,
      client,
      sdk,
      apiKeyName: grant?.name,
      apiKeyHash: grant?.apiKeyHash,
      connectedSince,
      appliedIndex: stream?.appliedIndex ?? reportedIndex,
      presence,
      silentMs,
      ...(faults?.problem !== undefined && { problem: faults.problem }),
      ...(faults?.failures && { failures: faults.failures }),
      ...(traits?.fallbackProblem && { fallbackProblem: traits.fallbackProblem }),
      ...(unreadKeys.length > 0 && { unreadKeys }),
      ...(doesWork([faults?.baseline]) && { hasWork: true as const }),
      ...(isShortLived && { isShortLived }),
      ...(traits?.takesTurns && { takesTurns: true as const }),
      ...(traits?.takesTurns && faults?.unready && { unready: faults.unready }),
      ...(presence === 'lost' && traits?.handlesSigterm && { handlesSigterm: true as const }),
      ...(ignoresKey && { ignoresKey: true as const }),
    };
  }

  #findOrCreate(
    projectId: string,
    { app, instance, client }: InstanceIdentity,
    sdk: string,
  ): InstanceEntry | undefined {
    const entries = this.#byProject.get(projectId) ?? new Map<string, InstanceEntry>();
    const instanceKey = identityKeyOf({ app, instance, client });
    const existing = entries.get(instanceKey);
    if (existing) return existing;
    if (entries.size >= maxInstancesPerProject) this.#prune(projectId);
    if (entries.size >= maxInstancesPerProject) return undefined;
    const connectedSince = new Date().toISOString();
    const entry: InstanceEntry = {
      app,
      instance,
      client,
      sdk,
      connectedSince,
      firstSeenAt: this.now(),
      stream: undefined,
      reportedIndex: 0,
      lastSeenAt: this.now(),
      hasInvalidKey: false,
    };
    this.#byProject.set(projectId, entries.set(instanceKey, entry));
    return entry;
  }

  #prune(projectId: string): void {
    const entries = this.#byProject.get(projectId);
    for (const [instanceKey, { stream, lastSeenAt }] of entries ?? [])
      if (!stream && this.now() - lastSeenAt >= lostAfterMs + lostRetentionMs) entries?.delete(instanceKey);
    if (entries?.size === 0) this.#byProject.delete(projectId);
  }
}

/** Returns the configs that the instance needs a restart to use, limited to `configKeys` if those are given. */
function unreadKeysOf({ faults }: InstanceEntry, configKeys: readonly string[] | undefined): readonly string[] {
  const unreadKeys = faults?.unreadKeys ?? [];
  return configKeys ? configKeys.filter((key) => unreadKeys.includes(key)) : unreadKeys;
}

function presenceOf({ stream, hasInvalidKey }: InstanceEntry, silentMs: number): SeenInstance['presence'] {
  if (stream) return 'streaming';
  // A client with an invalid key waits up to a minute before it retries, so its silence does not mean that it is lost.
  if (hasInvalidKey) return 'refused';
  return silentMs < lostAfterMs ? 'polling' : 'lost';
}
