import { Injectable } from '@nestjs/common';
import type { OnModuleInit, OnModuleDestroy } from '@nestjs/common';
import { ConsensusService } from '../../../storage/consensus/consensus.service';
import type { ApiKeyGrant } from '../../../access/projects/api-key-grant';
import type { InstanceIdentity } from '../../instances/instance';
import { InstancesService } from '../../instances/instances.service';
import type { AppliedReport } from '../../instances/instances.service';
import { Watchers } from '../../read/watch/watchers';
import { follows } from '../../rollouts/conductor/process-records';
import type { Follower } from '../../rollouts/conductor/process-records';
import { processKeyOf } from '../../rollouts/rule/evidence.rules';
import { followedUntil } from '../rule/evidence.rules';
import type { ReportedFailure, WindowReport } from '../rule/evidence.rules';
import { watchMs } from '../rule/window.rules';
import type { ProcessView } from './process-views.rules';

/** A stream that can report. Times in this file are from `ConsensusService.now`. */
export interface HealthStream {
  readonly follower: Follower;
  readonly grant: ApiKeyGrant;
  readonly openedAt: number;
  placedAt: number | null;
}

interface ProcessRecord {
  readonly projectId: string;
  readonly identity: InstanceIdentity;
  /** Its latest stream on this node, which may have closed. */
  stream?: HealthStream;
  startedAt: number;
  lastSeenAt: number;
  hasLeft: boolean;
  /** Since when it has been reporting that it has not applied its values. */
  problemSince?: number | undefined;
  report: WindowReport | null;
  failures: readonly ReportedFailure[];
}

interface ProjectRecords {
  readonly connected: Map<string, ProcessRecord>;
  /** The processes that have ended or stream from another node, the least recently seen first. */
  readonly absent: Map<string, ProcessRecord>;
}

const maxAbsentPerProject = 1_000;
const maxAbsent = 20_000;
/** Recycled workers would otherwise displace the processes that crashed. */
const recycledWorkerMemoryMs = 60_000;
const sweepIntervalMs = 10_000;

/** This node's observations of processes. They need no window, because an app can crash before one opens. */
@Injectable()
export class WatchedProcesses implements OnModuleInit, OnModuleDestroy {
  readonly #byProject = new Map<string, ProjectRecords>();
  #timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly consensus: ConsensusService,
    private readonly instances: InstancesService,
    private readonly watchers: Watchers,
  ) {}

  onModuleInit(): void {
    this.instances.onReport((report) => this.#recordApplied(report));
    this.#timer = setInterval(() => this.#sweep(), sweepIntervalMs).unref();
  }

  onModuleDestroy(): void {
    clearInterval(this.#timer);
  }

  attach(stream: HealthStream): void {
    const record = this.#findOrCreate(stream.grant.projectId, stream.follower);
    record.stream = stream;
    const { connected, absent } = this.#recordsIn(record.projectId);
    const key = processKeyOf(record.identity);
    absent.delete(key);
    connected.set(key, record);
  }

  detach(stream: HealthStream): void {
    const record = this.#find(stream.grant.projectId, stream.follower);
    if (record?.stream !== stream) return;
    this.#recordsIn(record.projectId).connected.delete(processKeyOf(record.identity));
    // If this node ended the stream, as for a revoked API key, that says nothing about the process.
    if (!this.watchers.checkAccess(stream.grant)) this.#touch(record);
  }

  recordCounters(projectId: string, identity: InstanceIdentity, report: WindowReport, startedAt: number): void {
    const record = this.#findOrCreate(projectId, identity);
    record.report = report;
    record.startedAt = Math.min(record.startedAt, startedAt);
    this.#touch(record);
  }

  /** Returns whether a process has followed one of the configs at or after that time. */
  isFollowed(projectId: string, keys: readonly string[], since: number): boolean {
    const { connected, absent } = this.#recordsIn(projectId);
    const isFollower = ({ stream }: ProcessRecord): boolean => stream !== undefined && follows(stream.follower, keys);
    return (
      [...connected.values()].some(isFollower) ||
      [...absent.values()]
        .filter(isFollower)
        .some(({ stream, lastSeenAt }) => followedUntil({ pool: stream?.follower.pool, lastSeenAt }) >= since)
    );
  }

  /** Omits the processes that are known to follow none of the configs. */
  list(projectId: string, keys: readonly string[]): readonly ProcessView[] {
    const { now } = this.consensus;
    const { connected, absent } = this.#recordsIn(projectId);
    const views = [
      ...Array.from(connected.values(), (record) => toView(record, keys, { isConnected: true, lastSeenAt: now })),
      ...Array.from(absent.values(), (record) =>
        toView(record, keys, { isConnected: false, lastSeenAt: record.lastSeenAt }),
      ),
    ];
    return views.filter((view) => view.streamedAt === null || view.keys?.length !== 0);
  }

  #recordApplied(report: AppliedReport): void {
    const record = this.#find(report.projectId, report);
    if (!record || record.hasLeft) return;
    record.hasLeft = report.isLeaving;
    const { now } = this.consensus;
    record.problemSince = report.problem === undefined ? undefined : (record.problemSince ?? now);
    record.failures = (report.failures ?? []).map(({ key, kind }) => {
      // An agent names the config only when its health check times out, which can be after an attempted fix.
      const at = kind === 'reload' ? (record.problemSince ?? now) : now;
      return record.failures.find((known) => known.key === key && known.kind === kind) ?? { key, kind, at };
    });
    if (report.isLeaving) this.#touch(record);
  }

  #find(projectId: string, identity: InstanceIdentity): ProcessRecord | undefined {
    const records = this.#byProject.get(projectId);
    if (!records) return undefined;
    const key = processKeyOf(identity);
    return records.connected.get(key) ?? records.absent.get(key);
  }

  #findOrCreate(projectId: string, { app, instance, client }: InstanceIdentity): ProcessRecord {
    const identity = { app, instance, client };
    const { now } = this.consensus;
    return (
      this.#find(projectId, identity) ?? {
        projectId,
        identity,
        startedAt: now,
        lastSeenAt: now,
        hasLeft: false,
        report: null,
        failures: [],
      }
    );
  }

  #recordsIn(projectId: string): ProjectRecords {
    const records = this.#byProject.get(projectId) ?? { connected: new Map(), absent: new Map() };
    this.#byProject.set(projectId, records);
    return records;
  }

  #touch(record: ProcessRecord): void {
    const { connected, absent } = this.#recordsIn(record.projectId);
    const key = processKeyOf(record.identity);
    if (connected.has(key)) return;
    record.lastSeenAt = this.consensus.now;
    absent.delete(key);
    absent.set(key, record);
    dropOldest(absent, maxAbsentPerProject);
  }

  #sweep(): void {
    const all = [...this.#byProject];
    const isFull = all.reduce((sum, [, { absent }]) => sum + absent.size, 0) > maxAbsent;
    for (const [projectId, { connected, absent }] of all) {
      for (const [key, record] of absent) if (isExpired(record, this.consensus.now)) absent.delete(key);
      if (isFull) dropOldest(absent, Math.ceil(maxAbsent / all.length));
      if (connected.size + absent.size === 0) this.#byProject.delete(projectId);
    }
  }
}

function dropOldest(records: Map<string, ProcessRecord>, maxSize: number): void {
  for (const key of records.keys()) {
    if (records.size <= maxSize) return;
    records.delete(key);
  }
}

const isExpired = ({ stream, hasLeft, lastSeenAt }: ProcessRecord, now: number): boolean =>
  now - lastSeenAt > (hasLeft && stream?.follower.pool ? recycledWorkerMemoryMs : watchMs);

function toView(
  { identity, stream, startedAt, hasLeft, problemSince, report, failures }: ProcessRecord,
  changedKeys: readonly string[],
  { isConnected, lastSeenAt }: Pick<ProcessView, 'isConnected' | 'lastSeenAt'>,
): ProcessView {
  const { group = '', pool, keys, heldCandidateUntil } = stream?.follower ?? {};
  return {
    app: identity.app,
    instance: identity.instance,
    client: identity.client,
    group,
    pool,
    startedAt,
    lastSeenAt,
    isConnected,
    hasLeft,
    hasProblem: problemSince !== undefined,
    report,
    failures,
    keys: keys === null ? null : changedKeys.filter((key) => keys?.has(key)),
    streamedAt: stream?.openedAt ?? null,
    placedAt: stream?.placedAt ?? null,
    heldCandidateAt: heldCandidateUntil === undefined ? null : Math.min(heldCandidateUntil, lastSeenAt),
  };
}
