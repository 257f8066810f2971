import { Injectable, type OnModuleDestroy, type OnModuleInit } from '@nestjs/common';
import type { IncomingHttpHeaders } from 'node:http';
import { type ApiKeyGrant, PermittedConfigs } from '../../access/projects/api-key-grant';
import type { WatchedKeys } from '../../delivery/read/watch/event-frames';
import type { WatchStream } from '../../delivery/read/watch/watch-stream';
import { WatchStreams } from '../../delivery/read/watch/watch-streams';
import { Watchers } from '../../delivery/read/watch/watchers';
import type { Counters } from './counters.rules';
import {
  handlesSigtermOf,
  hasUnusableMetrics,
  identityKeyOf,
  identityOf,
  type InstanceIdentity,
  isAgentOf,
  parseName,
  takesTurnsOf,
  type ValueFailure,
} from './instance';
import { type AppliedReport, InstancesService } from './instances.service';
import { type Load, recordLoad, type ServiceReport } from './loads.rules';

/** A process's stream on this node. */
export interface Follower extends InstanceIdentity {
  readonly grant: ApiKeyGrant;
  readonly group: string;
  readonly pool: string | undefined;
  readonly keys: WatchedKeys;
  readonly supportsRollouts: boolean;
  readonly supportsHealth: boolean;
  readonly takesTurns: boolean;
  readonly isAgent: boolean;
  /** Whether SIGTERM starts an orderly shutdown without any code in the service. */
  readonly handlesSigterm: boolean;
  readonly openedAt: number;
}

/**
 * - streaming: its latest stream on this node is open.
 * - disconnected: that stream has closed, because the process has ended or moved to another node.
 * - dismissed: this node ended the stream, as for a revoked API key, which says nothing about the process.
 * - remote: it reports to this node, but streams from another one.
 */
type Presence = 'streaming' | 'disconnected' | 'dismissed' | 'remote';

interface ProcessEntry extends InstanceIdentity {
  presence: Presence;
  /** Its latest stream on this node. */
  follower?: Follower;
  startedAt: number;
  /** Not updated while it is streaming. */
  lastSeenAt: number;
  /** Set once it has shut down cleanly, with the limits of the API key that reported this. */
  goodbye?: { readonly permitted: PermittedConfigs | null };
  /** Since when it has been reporting that it has not applied its values. */
  problemSince?: number | undefined;
  /** Whether it takes turns, and reports that it is not ready. */
  isUnready?: boolean | undefined;
  failures: readonly (ValueFailure & { readonly at: number })[];
  /** Its pending configs and its work, as of its latest applied report. */
  unreadKeys?: readonly string[] | undefined;
  baseline?: Counters | undefined;
  /** Whether it is an agent whose `--metrics` page has no usable request metric. */
  hasUnusableMetrics?: boolean | undefined;
  /** The last starts and reloads of an agent's service, oldest first. */
  loads?: readonly Load[];
}

/** The registry updates a process in place, so a feature can keep a reference and attach its own data to it. */
export type KnownProcess = Readonly<ProcessEntry>;

interface ProjectProcesses {
  readonly streaming: Map<string, ProcessEntry>;
  /** All other processes, the least recently seen first. */
  readonly absent: Map<string, ProcessEntry>;
}

/** May return a function to call when the stream has closed. */
type StreamListener = (follower: Follower, stream: WatchStream, process: KnownProcess) => (() => void) | undefined;

const absentMemoryMs = 600_000;
const maxAbsentPerProject = 10_000;
const maxAbsent = 20_000;
const sweepIntervalMs = 10_000;

export const follows = (follower: Follower, keys: readonly string[]): boolean =>
  keys.some((key) => follower.keys?.has(key) ?? true);

/**
 * The processes that stream from this node or report to it, and those that did in the last ten minutes. Rollouts and
 * change health judge them. The instance list that users see comes from `InstanceRegistry` instead.
 *
 * A goodbye is the report with which a process announces its clean shutdown. A config is pending in a process that
 * needs a restart to use its current value.
 */
@Injectable()
export class ProcessRegistry implements OnModuleInit, OnModuleDestroy {
  readonly #byProject = new Map<string, ProjectProcesses>();
  readonly #listeners: StreamListener[] = [];
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly streams: WatchStreams,
    private readonly watchers: Watchers,
    private readonly instances: InstancesService,
  ) {}

  /** The clock for all observations of processes. It is monotonic, so that a step of the wall clock silences none. */
  get now(): number {
    return performance.now();
  }

  get projectIds(): readonly string[] {
    return [...this.#byProject.keys()];
  }

  /** Runs after the instance list has subscribed to the streams, because the module provides that first. */
  onModuleInit(): void {
    this.streams.onOpened((stream, { headers }, credential) =>
      'apiKeyHash' in credential ? this.#open(stream, headers, credential) : undefined,
    );
    this.instances.onReport((report) => this.#recordApplied(report));
    this.#timer = setInterval(() => this.#sweep(), sweepIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  /** Calls the listener before each stream of a process that identifies itself starts. */
  onStream(listener: StreamListener): void {
    this.#listeners.push(listener);
  }

  hasStreams(projectId: string): boolean {
    return Boolean(this.#byProject.get(projectId)?.streaming.size);
  }

  /** Returns the streaming processes, and then the others, the least recently seen first. */
  list(projectId: string): readonly KnownProcess[] {
    const processes = this.#byProject.get(projectId);
    return processes ? [...processes.streaming.values(), ...processes.absent.values()] : [];
  }

  find(projectId: string, identity: InstanceIdentity): KnownProcess | undefined {
    return this.#find(projectId, identity);
  }

  /** Records that a process is alive, whichever node has its stream. */
  noteContact(projectId: string, identity: InstanceIdentity, startedAt = Infinity): KnownProcess {
    const process = this.#findOrCreate(projectId, identity);
    process.startedAt = Math.min(process.startedAt, startedAt);
    this.#update(projectId, process, process.presence === 'dismissed' ? 'remote' : process.presence);
    return process;
  }

  /** Records what a report says about an agent's service. */
  noteService(projectId: string, identity: InstanceIdentity, service: ServiceReport | undefined): void {
    const process = service && this.#find(projectId, identity);
    if (process) process.loads = recordLoad(process.loads ?? [], service, this.now);
  }

  /** Records a goodbye even if this node does not know the process yet. `#recordApplied` alone would ignore it. */
  noteGoodbye(report: AppliedReport): KnownProcess {
    const process = this.noteContact(report.projectId, report);
    this.#recordApplied(report);
    return process;
  }

  #open(stream: WatchStream, headers: IncomingHttpHeaders, grant: ApiKeyGrant): (() => void) | undefined {
    const identity = identityOf(headers);
    if (!identity) return undefined;
    const { projectId } = grant;
    const supportsRollouts =
      headers['x-config-rollouts'] === '1' && this.instances.isRegistered(projectId, identity, stream);
    const follower: Follower = {
      ...identity,
      grant,
      group: parseName(headers['x-config-group']) ?? '',
      pool: parseName(headers['x-config-pool']),
      keys: stream.keys,
      supportsRollouts,
      supportsHealth: supportsRollouts && headers['x-config-health'] === '1',
      takesTurns: takesTurnsOf(headers),
      isAgent: isAgentOf(headers),
      handlesSigterm: handlesSigtermOf(headers),
      openedAt: this.now,
    };
    const process = this.#findOrCreate(projectId, identity);
    process.follower = follower;
    process.hasUnusableMetrics = hasUnusableMetrics(headers);
    this.#update(projectId, process, 'streaming');
    const closeListeners = this.#listeners.map((listener) => listener(follower, stream, process));
    return () => {
      const isLatestStream = process.follower === follower;
      if (isLatestStream) {
        const accessRejection = this.watchers.checkAccess(grant);
        this.#update(projectId, process, accessRejection ? 'dismissed' : 'disconnected');
      }
      for (const onClose of closeListeners) onClose?.();
    };
  }

  #recordApplied(report: AppliedReport): void {
    const process = this.#find(report.projectId, report);
    if (!process || process.goodbye) return;
    const { now } = this;
    process.problemSince = report.problem === undefined ? undefined : (process.problemSince ?? now);
    process.failures = (report.failures ?? []).map(({ key, kind }) => {
      // An agent names the config only when its health check times out, which can be after an attempted fix.
      const at = kind === 'reload' ? (process.problemSince ?? now) : now;
      return process.failures.find((known) => known.key === key && known.kind === kind) ?? { key, kind, at };
    });
    process.startedAt = Math.min(process.startedAt, now - (report.uptimeMs ?? 0));
    process.isUnready = report.unready;
    process.unreadKeys = report.unreadKeys;
    process.baseline = report.baseline;
    process.hasUnusableMetrics = report.hasUnusableMetrics;
    this.noteService(report.projectId, report, report.service);
    if (!report.isLeaving) return;
    process.goodbye = { permitted: report.patterns ? new PermittedConfigs(report.patterns) : null };
    this.#update(report.projectId, process, process.presence);
  }

  #find(projectId: string, identity: InstanceIdentity): ProcessEntry | undefined {
    const processes = this.#byProject.get(projectId);
    const key = identityKeyOf(identity);
    return processes?.streaming.get(key) ?? processes?.absent.get(key);
  }

  /** Does not store a new entry. The caller does that with `#update`. */
  #findOrCreate(projectId: string, { app, instance, client }: InstanceIdentity): ProcessEntry {
    const known = this.#find(projectId, { app, instance, client });
    const { now } = this;
    return known ?? { app, instance, client, presence: 'remote', startedAt: now, lastSeenAt: now, failures: [] };
  }

  /** Stores the process as just seen. An absent one is inserted again, which keeps `absent` in order. */
  #update(projectId: string, process: ProcessEntry, presence: Presence): void {
    process.presence = presence;
    process.lastSeenAt = this.now;
    const { streaming, absent } = this.#byProject.get(projectId) ?? this.#addProject(projectId);
    const key = identityKeyOf(process);
    absent.delete(key);
    if (presence === 'streaming') return void streaming.set(key, process);
    streaming.delete(key);
    absent.set(key, process);
    this.#forgetOldest(absent, maxAbsentPerProject);
  }

  #addProject(projectId: string): ProjectProcesses {
    const processes: ProjectProcesses = { streaming: new Map(), absent: new Map() };
    this.#byProject.set(projectId, processes);
    return processes;
  }

  #sweep(): void {
    const all = [...this.#byProject];
    const isFull = all.reduce((sum, [, { absent }]) => sum + absent.size, 0) > maxAbsent;
    for (const [projectId, { streaming, absent }] of all) {
      this.#forgetOldest(absent, isFull ? Math.ceil(maxAbsent / all.length) : maxAbsentPerProject);
      if (streaming.size + absent.size === 0) this.#byProject.delete(projectId);
    }
  }

  #forgetOldest(absent: Map<string, ProcessEntry>, maxSize: number): void {
    for (const [key, { lastSeenAt }] of absent) {
      if (absent.size <= maxSize && this.now - lastSeenAt <= absentMemoryMs) return;
      absent.delete(key);
    }
  }
}
